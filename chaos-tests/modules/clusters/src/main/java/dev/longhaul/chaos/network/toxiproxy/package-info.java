/**
 * Networks of TCP proxies that are controlled through Toxiproxy's API. Start reading at
 * {@link dev.longhaul.chaos.network.toxiproxy.ToxiproxyNetwork}.
 */
package dev.longhaul.chaos.network.toxiproxy;
