package dev.longhaul.chaos;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;

/** Skips a test on other systems than Linux, and with {@code -Dlonghaul.linux=false}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@EnabledIf(value = "dev.longhaul.chaos.container.Host#isLinux", disabledReason = NeedsLinux.REASON)
public @interface NeedsLinux {
    String REASON = "needs Linux: the test runs nodes as processes or reads /proc";
}
