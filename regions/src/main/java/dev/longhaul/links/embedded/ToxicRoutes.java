package dev.longhaul.links.embedded;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/** {@code /proxies/{proxy}/toxics}. Data thread only. */
final class ToxicRoutes {

    private final Proxies proxies;

    ToxicRoutes(Proxies proxies) {
        this.proxies = proxies;
    }

    ApiReply list(String proxyName) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        proxies.get(proxyName).toxics().forEach(toxic -> array.add(toxic.json()));
        return ApiReply.json(200, array);
    }

    /** Checks in Toxiproxy's order: body, stream, type, duplicate, attributes. */
    ApiReply create(ApiRequest request, String proxyName) {
        Proxy proxy = proxies.get(proxyName);
        JsonFields fields = new JsonFields(request.json(), "ToxicWrapper");
        String stream = fields.text("stream", "downstream");
        String type = fields.text("type", "");
        String name = fields.text("name", "");
        float toxicity = toxicity(fields, 1);
        Direction direction = Direction.parse(stream);
        if (name.isEmpty()) {
            name = type + "_" + stream;
        }
        Attributes defaults = Attributes.of(type);
        if (defaults == null) {
            throw new ApiError(400, "invalid toxic type");
        }
        if (proxy.toxic(name) != null) {
            throw new ApiError(409, "toxic already exists");
        }
        Toxic toxic = new Toxic(name, type, stream, direction, toxicity, merge(defaults, fields));
        proxy.add(toxic);
        return ApiReply.json(200, toxic.json());
    }

    ApiReply one(ApiRequest request, String proxyName, String toxicName) {
        Proxy proxy = proxies.get(proxyName);
        Toxic toxic = proxy.toxic(toxicName);
        if (toxic == null) {
            throw new ApiError(404, "toxic not found");
        }
        switch (request.method()) {
            case "GET" -> {
                return ApiReply.json(200, toxic.json());
            }
            case "DELETE" -> {
                proxy.remove(toxic);
                return ApiReply.empty(204);
            }
            default -> {
                JsonFields fields = new JsonFields(request.json(), "ToxicWrapper");
                Toxic changed = toxic.with(toxicity(fields, toxic.toxicity()), merge(toxic.attributes(), fields));
                proxy.update(changed);
                return ApiReply.json(200, changed.json());
            }
        }
    }

    private static Attributes merge(Attributes attributes, JsonFields fields) {
        return attributes.merge(fields.object("attributes", attributes.getClass().getSimpleName() + "Toxic"));
    }

    private float toxicity(JsonFields fields, float otherwise) {
        float toxicity = (float) fields.decimal("toxicity", otherwise);
        if (!(toxicity >= 0 && toxicity <= 1) && !proxies.core().stock()) {
            throw ApiError.badBody("toxicity is " + toxicity + ", but must be between 0 and 1");
        }
        return toxicity;
    }
}
