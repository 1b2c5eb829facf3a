/**
 * What operator steps did to clients, and whether a remedy helped. Start at
 * {@link dev.longhaul.results.report.procedure.ProcedureText}.
 */
package dev.longhaul.results.report.procedure;
