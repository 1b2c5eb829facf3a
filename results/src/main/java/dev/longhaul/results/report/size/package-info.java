/**
 * What all pages say about data size: fills, catch-up, node replacement and restore. Start with
 * {@link dev.longhaul.results.report.size.DataSizeSection}.
 */
package dev.longhaul.results.report.size;
