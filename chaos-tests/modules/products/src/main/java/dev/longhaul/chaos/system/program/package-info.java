/**
 * Nodes that are asked by a program of the user's own, which has the vendor's client library: {@code docs/reference/descriptor.md} has what is said between both.
 * Start reading at {@link dev.longhaul.chaos.system.program.Program}, then {@link dev.longhaul.chaos.system.program.StandingProgram}.
 */
package dev.longhaul.chaos.system.program;
