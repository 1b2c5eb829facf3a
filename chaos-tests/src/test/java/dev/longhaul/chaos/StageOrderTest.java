package dev.longhaul.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The source map in CONTRIBUTING.md lists the packages in order, and each may use only the earlier ones. */
@AnalyzeClasses(packages = "dev.longhaul", importOptions = HouseTest.MainCode.class)
class StageOrderTest {
    private static final Pattern PACKAGE = Pattern.compile("`([a-z.]+)`");
    private static final int MAX_FILES = 75;

    private static List<String> order() throws IOException {
        String page = Files.readString(Path.of("../CONTRIBUTING.md"));
        int table = page.indexOf("| Stage |");
        return PACKAGE.matcher(page.substring(table, page.indexOf("\n\n", table))).results()
                .map(name -> "dev.longhaul." + name.group(1)).toList();
    }

    @ArchTest
    void noPackageUsesALaterOne(JavaClasses classes) throws IOException {
        List<String> order = order();
        Set<String> backward = new TreeSet<>();
        for (JavaClass type : classes) {
            assertThat(order).contains(type.getPackageName());
            for (Dependency use : type.getDirectDependenciesFromSelf()) {
                JavaClass used = use.getTargetClass().getBaseComponentType();
                if (order.indexOf(used.getPackageName()) > order.indexOf(type.getPackageName())) {
                    backward.add(type.getName() + " uses " + used.getName());
                }
            }
        }
        assertThat(backward).isEmpty();
    }

    @ArchTest
    void noPackageOfTheHarnessOrTheResultsGrowsTooLarge(JavaClasses classes) {
        Map<String, Long> files = classes.stream().filter(JavaClass::isTopLevelClass).map(JavaClass::getPackageName)
                .filter(name -> name.startsWith("dev.longhaul.chaos") || name.startsWith("dev.longhaul.results"))
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));

        assertThat(files).isNotEmpty().allSatisfy((name, count) -> assertThat(count).as(name).isLessThan(MAX_FILES));
    }
}
