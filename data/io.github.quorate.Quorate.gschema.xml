<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<schemalist gettext-domain="quorate">
  <enum id="io.github.quorate.Quorate.Theme">
    <value nick="system" value="0"/>
    <value nick="light" value="1"/>
    <value nick="dark" value="2"/>
  </enum>
  <enum id="io.github.quorate.Quorate.Motion">
    <value nick="system" value="0"/>
    <value nick="full" value="1"/>
    <value nick="reduced" value="2"/>
  </enum>

  <schema id="io.github.quorate.Quorate" path="/io/github/quorate/Quorate/">
    <key name="window-width" type="i">
      <range min="360" max="16384"/>
      <default>1440</default>
      <summary>Width of the window</summary>
      <description>In pixels, when it is not maximized.</description>
    </key>
    <key name="window-height" type="i">
      <range min="240" max="16384"/>
      <default>900</default>
      <summary>Height of the window</summary>
      <description>In pixels, when it is not maximized.</description>
    </key>
    <key name="window-maximized" type="b">
      <default>false</default>
      <summary>Whether the window is maximized</summary>
    </key>

    <key name="sidebar-width" type="i">
      <range min="100" max="2000"/>
      <default>220</default>
      <summary>Width of the scenario panel</summary>
    </key>
    <key name="inspector-width" type="i">
      <range min="100" max="2000"/>
      <default>240</default>
      <summary>Width of the inspector</summary>
    </key>

    <key name="split-position" type="d">
      <range min="0.0" max="1.0"/>
      <default>0.48</default>
      <summary>Where the two panes meet</summary>
      <description>The left pane's share of the width of both. At 0 the left pane is folded away, at 1 the right one.</description>
    </key>
    <key name="left-view" type="s">
      <default>'network'</default>
      <summary>The view in the left pane</summary>
      <description>The id of a view, as quorate-cli lists it.</description>
    </key>
    <key name="right-view" type="s">
      <default>'sequence'</default>
      <summary>The view in the right pane</summary>
      <description>The id of a view, as quorate-cli lists it.</description>
    </key>
    <key name="side-panel-visible" type="b">
      <default>true</default>
      <summary>Whether the scenario's panel is shown</summary>
    </key>
    <key name="inspector-visible" type="b">
      <default>true</default>
      <summary>Whether the inspector is shown</summary>
    </key>

    <key name="theme" enum="io.github.quorate.Quorate.Theme">
      <default>'system'</default>
      <summary>Light, dark, or as the system is</summary>
    </key>
    <key name="motion" enum="io.github.quorate.Quorate.Motion">
      <default>'system'</default>
      <summary>How much the window moves by itself</summary>
      <description>Full, reduced, or as the system is. A run is always played when a person asks for it.</description>
    </key>
    <key name="speed" type="d">
      <range min="0.001" max="100.0"/>
      <default>0.1</default>
      <summary>Speed of play</summary>
      <description>Simulated seconds in a second.</description>
    </key>

    <key name="stop-at-violation" type="b">
      <default>true</default>
      <summary>Whether play stops where a consistency model is violated</summary>
    </key>

    <key name="recent-folder" type="s">
      <default>''</default>
      <summary>The folder that file dialogs open in</summary>
      <description>A URI; empty for the system's own choice.</description>
    </key>
    <key name="export-format" type="s">
      <choices>
        <choice value="png"/>
        <choice value="svg"/>
        <choice value="pdf"/>
        <choice value="animation"/>
        <choice value="page"/>
        <choice value="frames"/>
      </choices>
      <default>'svg'</default>
      <summary>The format that was last exported to</summary>
    </key>
    <key name="export-scale" type="d">
      <range min="0.1" max="32.0"/>
      <default>2.0</default>
      <summary>The scale of exported PNG pictures</summary>
      <description>Pixels to a unit of the drawing.</description>
    </key>
  </schema>
</schemalist>
