package dev.longhaul.links;

import dev.longhaul.regions.LinkId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Sets the packet loss of {@link Links}, with the embedded proxy's {@code tcp_loss} toxic. toxiproxy-java cannot create
 * that toxic, so this class calls the HTTP API itself.
 */
public final class LinkLoss {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final double MILLISECOND = 1e6;

    private final Links links;
    private final String server;
    /** The last shares of each stream that has the toxic. */
    private final Map<Stream, List<Double>> shares = new HashMap<>();
    private HttpClient http;

    /** @param control the address of the proxy server's API */
    public LinkLoss(Links links, InetSocketAddress control) {
        this.links = links;
        server = "http://" + control.getHostString() + ":" + control.getPort() + "/proxies/";
    }

    /**
     * Sets the share of packets that an open link loses. Sends no request if the shares are unchanged.
     *
     * @param returnShare the loss of the reversed link, which carries the acknowledgments
     * @param roundTrip of the link, in nanoseconds
     * @throws LinkException if the server cannot emulate packet loss, or does not respond
     */
    public synchronized void set(LinkId link, double share, double returnShare, long roundTrip) {
        for (Stream stream : links.streams(link)) {
            if (!shares.getOrDefault(stream, List.of(0.0, 0.0)).equals(List.of(share, returnShare))) {
                String name = "loss_" + link;
                post(link, stream.proxyName() + "/toxics" + (shares.containsKey(stream) ? "/" + name : ""),
                        "{\"name\":\"" + name + "\",\"type\":\"tcp_loss\",\"stream\":\""
                                + stream.direction().name().toLowerCase(Locale.ROOT) + "\",\"attributes\":{\"share\":"
                                + share + ",\"ack_share\":" + returnShare + ",\"rtt\":"
                                + Math.round(roundTrip / MILLISECOND) + "}}");
                shares.put(stream, List.of(share, returnShare));
            }
        }
    }

    private void post(LinkId link, String path, String body) {
        if (http == null) {
            http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT).build();
        }
        String what = "setting the packet loss of " + link + ": ";
        try {
            HttpResponse<String> response = http.send(HttpRequest.newBuilder(URI.create(server + path)).timeout(TIMEOUT)
                    .POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
            if (response.body().contains("invalid toxic type")) {
                throw new LinkException(what + "Toxiproxy and older images of the embedded proxy cannot lose a"
                        + " percentage of packets. Use -Dproxy=longhaul (in a JUnit test, -Dlonghaul.proxy=longhaul).");
            }
            if (response.statusCode() != 200) {
                throw new LinkException(what + "the proxy server answered " + response.body().strip());
            }
        } catch (IOException e) {
            throw new LinkException(what + "the proxy server did not respond (" + e + ")", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LinkException(what + "interrupted while waiting for the proxy server", e);
        }
    }
}
