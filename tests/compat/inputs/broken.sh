#!/bin/sh
# SPDX-License-Identifier: LGPL-2.1-or-later
# A node that breaks the protocol. Parts record a digest of this file.
read -r _
echo not-json
read -r _
