# SPDX-License-Identifier: LGPL-2.1-or-later
# The program itself says what a word may become.

function __quorate_cli_complete
    set -l words (commandline -opc)
    set -l word (commandline -ct | string unescape)
    set -l program (string replace -r '^~' $HOME -- $words[1])
    for line in ($program --complete $words[2..] "$word" 2>/dev/null)
        if test $line = :files
            # A command that fish knows nothing of takes files.
            complete -C "'' $(commandline -ct)"
        else
            echo $line
        end
    end
end

complete -c quorate-cli -f -a '(__quorate_cli_complete)'
