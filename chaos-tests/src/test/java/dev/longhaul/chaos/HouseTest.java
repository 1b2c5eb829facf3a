package dev.longhaul.chaos;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.links.LinkCounts;
import dev.longhaul.links.LinkLoss;
import dev.longhaul.links.Links;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Assessment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for dependencies that neither the Maven modules nor the order of the packages can enforce. */
@AnalyzeClasses(packages = "dev.longhaul", importOptions = HouseTest.MainCode.class)
class HouseTest {
    private static final String NODE = "dev.longhaul.node..";
    private static final String LINKS = "dev.longhaul.links..";
    private static final String RESULTS = "dev.longhaul.results..";
    private static final String CHAOS = "dev.longhaul.chaos..";
    private static final String JUNIT = "dev.longhaul.chaos.junit..";
    private static final String ENGINE = "dev.longhaul.chaos.container";
    private static final String RUNTIME = "dev.longhaul.chaos.cluster.runtime";
    private static final String NETWORK = "dev.longhaul.chaos.cluster.network";
    private static final String PROTOCOLS = "dev.longhaul.chaos.product.protocol";

    /** Leaves out the tests, also those in the other modules' jars of fixtures. */
    static final class MainCode implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("-tests.jar");
        }
    }

    /** The listed classes print the name, or pass it to the reader's description of older runs. */
    @ArchTest
    static final ArchRule resultsAskTheBackendDescriptionAndNotTheName = noClasses().that().resideInAPackage(RESULTS)
            .and()
            .haveNameNotMatching(
                    ".*\\.(ComparisonPage|MeasuredLinks|MetricsJson|Origin|SummaryCsv|TestSetup|WholeRecord)")
            .should().callMethod(RunHeader.class, "backend").orShould().callMethod(TrialRecord.class, "backend");

    /** Class files do not show string literals, so this rule reads the sources. */
    @ArchTest
    static void noClassComparesABackendNameWithALiteral(JavaClasses unused) throws IOException {
        String name = "\"(auto|containers|processes|simulated|installation)\"";
        Pattern comparison = Pattern.compile("(equals\\(|contains\\(|case )" + name + "|" + name + "\\.equals");
        // The last two classes compare "processes" as the ordering of a history.
        List<String> allowed = List.of("OlderBackends.java", "history/Recording.java", "cli/Reading.java");
        for (Path module : Modules.in(Path.of(".."))) {
            try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertFalse(allowed.stream().noneMatch(file::endsWith)
                            && comparison.matcher(Files.readString(file)).find(),
                            file + " compares a backend name. Ask BackendDescription or NodeRuntimes instead.");
                }
            }
        }
    }

    /** Outputs get the recommendation from a contest, and cannot repeat its steps. */
    @ArchTest
    static final ArchRule outputsDecideNoRecommendation = methods().that()
            .haveNameMatching("yieldsTo|isUnproven|isBelowUntestedBaseline").and().areDeclaredIn(Assessment.class)
            .should().notBePublic();

    /** These classes only print or copy the stored exit code, or infer what older releases did not record. */
    @ArchTest
    static final ArchRule theStoredExitCodeDecidesNothing = noClasses().that()
            .haveNameNotMatching(
                    ".*[.](MetricsJson|TestSetup|SparkShards|ShutdownHook|Addition|Origin|OlderPlans)")
            .should().callMethod(RunHeader.class, "exitCode");

    /** Other code may read an outage or a wait, but not find one. Split-brain has the same kind of bounds. */
    @ArchTest
    static final ArchRule onlyTheTimelineComputesDowntime = noClasses().that()
            .resideOutsideOfPackage("dev.longhaul.results.figure.downtime")
            .and().doNotHaveSimpleName("StaleLeaderFinder").should()
            .accessTargetWhere(describe("finds or makes an outage", access -> access.getTarget().getFullName()
                    .matches(".*[.]downtime[.]((Wait|Outage|SlowPeriod)[.]<init>|PartialOutage[.]find)[(].*")));

    /** Other code asks a configuration for its targets, which every configuration has. */
    @ArchTest
    static final ArchRule fewResultsAskWhetherServicesFailInTurn = noClasses().that().resideInAPackage(RESULTS)
            .and().haveNameNotMatching(".*[.](SystemTrait|FaultRowCollector|Applicability|Facts|Words|FilmPages)")
            .should().accessField(SystemTrait.class, "SERVICE_FAULTS");

    @ArchTest
    static final ArchRule theEngineKnowsNoCluster = noClasses().that().resideInAPackage(ENGINE).should()
            .dependOnClassesThat(resideInAPackage(CHAOS).and(resideOutsideOfPackage(ENGINE)));

    @ArchTest
    static final ArchRule onlyTheFactoryKnowsTheKindsOfCluster = noClasses().that().resideInAPackage(CHAOS).and()
            .resideOutsideOfPackage("dev.longhaul.chaos.cluster..").should().dependOnClassesThat()
            .resideInAnyPackage("dev.longhaul.chaos.cluster.real", "dev.longhaul.chaos.cluster.existing",
                    "dev.longhaul.chaos.cluster.simulated", "dev.longhaul.chaos.cluster.builtin");

    @ArchTest
    static final ArchRule runtimesKnowNoBackend = noClasses().that().resideInAPackage(RUNTIME).should()
            .dependOnClassesThat().belongToAnyOf(Backend.class, Cluster.class);

    /** The last three classes hold the project, and hand it to the classes that are named after Compose. */
    @ArchTest
    static final ArchRule onlyComposeClassesAskForTheProject = noClasses().that()
            .haveNameNotMatching(".*[.]((compose|draft)[.].*|Compose.*|Kubernetes.*|ProjectDeployment|"
                    + "SystemDescriptor|DescribedSystem|SystemChoice)")
            .should().accessTargetWhere(describe("asks for a Compose project, and not for Packaging or a SystemTrait",
                    access -> access.getTarget().getFullName()
                            .matches("dev[.]longhaul[.].*[.](compose|isCompose)[(]([\\w.]+Cell)?[)]")));

    @ArchTest
    static final ArchRule realClustersKnowNoParticularRuntime = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.cluster.real").should().dependOnClassesThat()
            .haveNameMatching(".*[.]runtime[.](Compose|Container|Process).*");

    @ArchTest
    static final ArchRule onlyTheEngineSpeaksToContainers = noClasses().that().resideInAPackage(CHAOS).and()
            .resideOutsideOfPackage(ENGINE).should().dependOnClassesThat()
            .resideInAnyPackage("org.testcontainers..", "com.github.dockerjava..");

    @ArchTest
    static final ArchRule onlyTheAdapterKnowsToxiproxysClient = noClasses().that()
            .resideOutsideOfPackages(NETWORK, "dev.longhaul.links").should().dependOnClassesThat()
            .resideInAPackage("eu.rekawek.toxiproxy..");

    @ArchTest
    static final ArchRule onlyTheAdapterDrivesProxies = noClasses().that().resideInAPackage(CHAOS).and()
            .resideOutsideOfPackage(NETWORK).should().dependOnClassesThat()
            .belongToAnyOf(Links.class, LinkLoss.class, LinkCounts.class);

    @ArchTest
    static final ArchRule theNetworkInterfaceKnowsNoProxy = noClasses().that()
            .haveNameMatching(".*[.](Network|Impairment|Capability|EmulatedLinks)").should()
            .dependOnClassesThat().haveNameMatching(".*([.]links[.]embedded[.].*|(Toxiproxy|Packet)Network)");

    @ArchTest
    static final ArchRule onePackageKnowsSpark = noClasses().that()
            .resideOutsideOfPackage("dev.longhaul.chaos.tool.spark..").should().dependOnClassesThat()
            .resideInAnyPackage("org.apache.spark..", "scala..");

    @ArchTest
    static final ArchRule protocolsAreKnownOnlyAsServices = noClasses().that().resideOutsideOfPackage(PROTOCOLS)
            .should().dependOnClassesThat().resideInAPackage(PROTOCOLS);

    @ArchTest
    static final ArchRule theSimulatorKnowsNoRealLinks = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.simulator..")
            .should().dependOnClassesThat().resideInAPackage(LINKS);

    @ArchTest
    static final ArchRule theSimulatorUsesOnlyTheStateMachineOfTheNode = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.simulator..").should()
            .dependOnClassesThat(resideInAPackage(NODE).and(not(nameMatching(
                    ".*[.](KeyValueMachine|PaxosMachine|KeyOperation|OperationCodec|Result|Slots)([$].*)?"))));

    @ArchTest
    static final ArchRule trialsSeeOnlyTheSeam = noClasses().that().implement(dev.longhaul.chaos.trial.Trial.class)
            .or()
            .haveSimpleName("TrialSteps").should().dependOnClassesThat()
            .resideInAnyPackage("java.util.concurrent..", "org.awaitility..", "dev.longhaul.links..",
                    "dev.longhaul.node..")
            .orShould().callMethod(System.class, "nanoTime").orShould().callMethod(System.class, "currentTimeMillis")
            .orShould().dependOnClassesThat().areAssignableTo(Thread.class);

    @ArchTest
    static final ArchRule clientsKnowOnlyTheirTransport = noClasses().that()
            .haveNameMatching(
                    ".*\\.chaos\\.client\\.(Answer|Belief|Client|ClientGroup|ClientOperation|Locks|OperationPlan|Scouts|Sightings|Transport)(\\$.*)?")
            .should().dependOnClassesThat().resideInAnyPackage("io.netty..", "java.util.concurrent..", "java.net..")
            .orShould().callMethod(System.class, "nanoTime").orShould().callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule nobodyKnowsTestsOfOnesOwn = noClasses().that().resideOutsideOfPackage(JUNIT).should()
            .dependOnClassesThat()
            .resideInAnyPackage(JUNIT, "org.junit..", "org.assertj..", "org.opentest4j..");
}
