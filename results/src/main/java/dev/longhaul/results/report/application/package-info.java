/**
 * What applications saw: the latency and throughput of their operations, and faults under their load. Start with
 * {@link dev.longhaul.results.report.application.ApplicationSection}.
 */
package dev.longhaul.results.report.application;
