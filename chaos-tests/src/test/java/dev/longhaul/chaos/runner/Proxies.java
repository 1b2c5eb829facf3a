package dev.longhaul.chaos.runner;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Dynamic proxies that throw the exceptions of their targets unwrapped. */
final class Proxies {
    private Proxies() {
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, (proxy, method, with) -> {
            try {
                return handler.invoke(proxy, method, with);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        }));
    }
}
