/**
 * One trial as something to watch: a page that plays what was recorded of it and says at each moment what happened and why.
 *
 * <p>Every sentence is made from lines of the run directory and keeps them; what no line tells is said, and drawn, only where the protocol leaves
 * no other way ({@link dev.longhaul.results.page.animation.Certain}). Start reading at {@link dev.longhaul.results.page.animation.FilmPages}.
 */
package dev.longhaul.results.page.animation;
