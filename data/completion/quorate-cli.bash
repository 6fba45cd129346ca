# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=bash
# The program itself says what a word may become.

_quorate_cli ()
{
  local words name
  # Bash's own words are split at "=". The dot keeps an empty last word, and read takes the
  # backslashes out.
  # shellcheck disable=SC2162
  read -a words <<< "${COMP_LINE:0:COMP_POINT}."
  local last=$((${#words[@]} - 1))
  words[last]=${words[last]%.}
  words=("${words[@]#[\"\']}")
  words=("${words[@]%[\"\']}")
  local typed=${2//\\/}
  local kept=${words[last]%"$typed"}

  COMPREPLY=()
  while IFS=$'\t' read -r name _; do
    if [[ $name != :files ]]; then
      COMPREPLY+=("${name#"$kept"}")
      [[ $name == *[=.] ]] && compopt -o nospace
      continue
    fi
    compopt -o filenames
    while IFS= read -r name; do
      COMPREPLY+=("$name")
    done < <(compgen -f -- "$typed")
  done < <("${1/#\~/$HOME}" --complete "${words[@]:1}" 2> /dev/null)
}

complete -F _quorate_cli quorate-cli
