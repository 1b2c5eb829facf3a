/**
 * Runs operator steps, such as a clean stop or an upgrade, and prints them as a runbook. Start at
 * {@link dev.longhaul.chaos.trial.procedure.ProcedurePlayer}.
 */
package dev.longhaul.chaos.trial.procedure;
