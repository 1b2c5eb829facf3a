package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Driver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import javax.net.ssl.SSLContext;

/** Requests with a method and a path, with headers and a body. */
public final class Http implements Driver {
    @Override
    public String name() {
        return "HTTP";
    }

    @Override
    public List<String> methods() {
        return List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE");
    }

    @Override
    public String example() {
        return "GET /health";
    }

    @Override
    public boolean takes(String asked) {
        return asked.startsWith("/");
    }

    @Override
    public boolean overTls() {
        return true;
    }

    @Override
    public boolean isServedWithoutTls(SSLContext trust, InetSocketAddress node) throws IOException {
        return TlsCheck.isPlain(trust, node);
    }

    @Override
    public Connector connector(Contact cluster) {
        return new HttpConnector(cluster.trust());
    }
}
