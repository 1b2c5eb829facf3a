package dev.longhaul.chaos.cluster;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** A backend whose links are too late for any cluster to begin. */
public final class NoClusters {
    private NoClusters() {
    }

    /** @param like it in all else */
    public static Backend of(Backend like) {
        return (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(), new Class<?>[]{Backend.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("cluster")) {
                        throw new ClusterFailure("the machine is too busy for emulated links",
                                new LateLinks("a delay is not in effect"));
                    }
                    try {
                        return method.invoke(like, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}
