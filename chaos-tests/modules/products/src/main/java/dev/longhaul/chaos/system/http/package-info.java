/** Nodes that are asked in HTTP. Start reading at {@link dev.longhaul.chaos.system.http.Http}. */
package dev.longhaul.chaos.system.http;
