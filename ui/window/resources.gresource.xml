<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<gresources>
  <gresource prefix="/io/github/quorate/Quorate">
    <file preprocess="xml-stripblanks">export/export-dialog.ui</file>
    <file preprocess="xml-stripblanks">learn/learn-page.ui</file>
    <file preprocess="xml-stripblanks">pane.ui</file>
    <file preprocess="xml-stripblanks">panels/inspector.ui</file>
    <file preprocess="xml-stripblanks">panels/search-panel.ui</file>
    <file preprocess="xml-stripblanks">panels/seeds-panel.ui</file>
    <file preprocess="xml-stripblanks">preferences.ui</file>
    <file preprocess="xml-stripblanks">results/verdict-bar.ui</file>
    <file preprocess="xml-stripblanks">run/caption-popover.ui</file>
    <file preprocess="xml-stripblanks">run/program-dialog.ui</file>
    <file preprocess="xml-stripblanks">run/run-page.ui</file>
    <file preprocess="xml-stripblanks">run/runs-strip.ui</file>
    <file preprocess="xml-stripblanks">run/sidebar.ui</file>
    <file preprocess="xml-stripblanks">run/story-strip.ui</file>
    <file preprocess="xml-stripblanks">faults/timeline-bar.ui</file>
    <file preprocess="xml-stripblanks">window.ui</file>
    <file>editor/quorate-json.lang</file>
    <file>sidebar-answer.css</file>
    <file>sidebar-scenario.css</file>
    <file>sidebar-selection.css</file>
    <file>sidebar.css</file>
    <file>style-dark.css</file>
    <file>style-high-contrast-dark.css</file>
    <file>style-high-contrast.css</file>
    <file>style-light.css</file>
    <file>style.css</file>
  </gresource>
</gresources>
