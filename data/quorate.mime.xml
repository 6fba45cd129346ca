<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.quorate.scenario+json">
    <comment>Quorate scenario</comment>
    <comment xml:lang="de">Quorate-Szenario</comment>
    <sub-class-of type="application/json"/>
    <generic-icon name="text-x-generic"/>
    <glob pattern="*.quorate.json"/>
  </mime-type>
  <mime-type type="application/vnd.quorate.strategy+json">
    <comment>Quorate strategy</comment>
    <comment xml:lang="de">Quorate-Strategie</comment>
    <sub-class-of type="application/json"/>
    <generic-icon name="text-x-generic"/>
    <glob pattern="*.strategy.json"/>
  </mime-type>
</mime-info>
