/**
 * Visualizes a run. {@link io.flotilla.chaos.report.FigureReader} reads the history once and collects
 * {@link io.flotilla.chaos.report.RunFigures}, in memory that does not grow with the number of operations.
 * {@link io.flotilla.chaos.report.HtmlReport} draws them as one self-contained page, and
 * {@link io.flotilla.chaos.report.FiguresMarkdown} writes them as tables, which can be kept without the history.
 *
 * <p>Whatever comes out of a history may come from a broker's log or a client's error, so it is escaped where it is
 * written: {@link io.flotilla.chaos.report.Markup} is the only way into the page. The page carries uPlot, which
 * draws each {@link io.flotilla.chaos.report.Chart} in the browser; its data is in an attribute, and never in a script.
 */
@NullMarked
package io.flotilla.chaos.report;

import org.jspecify.annotations.NullMarked;
