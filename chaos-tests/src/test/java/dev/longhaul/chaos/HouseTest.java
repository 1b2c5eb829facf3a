package dev.longhaul.chaos;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.CanBeAnnotated.Predicates.annotatedWith;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import dev.longhaul.results.evaluation.Assessment;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for dependencies that the Maven modules cannot enforce. */
@AnalyzeClasses(packages = "dev.longhaul", importOptions = HouseTest.MainCode.class)
class HouseTest {
    private static final String NODE = "dev.longhaul.node..";
    private static final String RAFT = "dev.longhaul.raft..";
    private static final String PAXOS = "dev.longhaul.paxos..";
    private static final String TEXT = "dev.longhaul.text..";
    private static final String REGIONS = "dev.longhaul.regions..";
    private static final String LINKS = "dev.longhaul.links..";
    private static final String RESULTS = "dev.longhaul.results..";
    private static final String CHAOS = "dev.longhaul.chaos..";
    private static final String JUNIT = "dev.longhaul.chaos.junit..";
    private static final String ENGINE = "dev.longhaul.chaos.engine..";
    private static final String RUNTIME = "dev.longhaul.chaos.runtime..";
    private static final String ADAPTER = "dev.longhaul.chaos.network.toxiproxy";
    private static final String PROTOCOLS = "dev.longhaul.chaos.system.*..";

    /** Leaves out the tests, also those in the other modules' jars of fixtures. */
    static final class MainCode implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return Predefined.DO_NOT_INCLUDE_TESTS.includes(location) && !location.contains("-tests.jar");
        }
    }

    /** The list may only shrink. */
    @ArchTest
    static void noFurtherPackageJoinsACycle(JavaClasses classes) throws IOException {
        assertEquals(Files.readAllLines(Path.of("src/test/resources/package-cycles.txt")), PackageCycles.of(classes),
                "each line is one import cycle; remove the new dependency, or remove a freed package from the list");
    }

    @ArchTest
    static final ArchRule whatReadsTextKnowsNobody = noClasses().that().resideInAPackage(TEXT).should()
            .dependOnClassesThat(resideInAPackage("dev.longhaul..").and(resideOutsideOfPackage(TEXT)));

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

    @ArchTest
    static final ArchRule theCoresKnowNoServer = noClasses().that().resideInAnyPackage(RAFT, PAXOS).should()
            .dependOnClassesThat()
            .resideInAPackage(NODE);

    @ArchTest
    static final ArchRule placesAreKnownWithoutLinks = noClasses().that().resideInAPackage(REGIONS).should()
            .dependOnClassesThat().resideInAPackage(LINKS);

    @ArchTest
    static final ArchRule measuresKnowNoReport = noClasses()
            .that()
            .resideInAnyPackage("dev.longhaul.results.record..", "dev.longhaul.results.measure..",
                    "dev.longhaul.results.check..", "dev.longhaul.results.figure", "dev.longhaul.results.evaluation")
            .should().dependOnClassesThat()
            .resideInAnyPackage("dev.longhaul.results.chart..", "dev.longhaul.results.report..");

    /** The listed exports keep the released {@code verdict} fields. */
    @ArchTest
    static final ArchRule outputsPrintTheEvaluation = noClasses().that()
            .resideInAnyPackage("dev.longhaul.results.report..", "dev.longhaul.chaos.experiment..").and()
            .haveNameNotMatching(".*[.](MetricsJson|SummaryCsv|SweepCsv)").should().accessTargetWhere(
                    describe("a released verdict", access -> access.getTarget().getFullName().matches(
                            ".*[.]results[.].*[.](Verdict[$]Kind|Choice[$]Status|(Verdict|Evaluation)[.]kind|Decision[.]fails"
                                    + "|Choice[.](service|loss|revocation|misses|acceptable)"
                                    + "|Analysis[.](recommendations|best|exitCode))\\b.*")));

    /** Outputs get the recommendation from a contest, and cannot repeat its steps. */
    @ArchTest
    static final ArchRule outputsDecideNoRecommendation = methods().that()
            .haveNameMatching("yieldsTo|isUnproven|isBelowUntestedBaseline").and().areDeclaredIn(Assessment.class)
            .should().notBePublic();

    /** These classes only print or copy the stored exit code, or infer what older releases did not record. */
    @ArchTest
    static final ArchRule theStoredExitCodeDecidesNothing = noClasses().that()
            .haveNameNotMatching(
                    ".*[.](MetricsJson|TestSetup|SparkShards|ShutdownHook|EarlierTrials|Origin|OlderPlans)")
            .should().callMethod(RunHeader.class, "exitCode");

    @ArchTest
    static final ArchRule figuresKnowNoLimits = noClasses().that().resideInAPackage("dev.longhaul.results.figure")
            .should().dependOnClassesThat().resideInAPackage("dev.longhaul.results.evaluation");

    /** Other code may read an outage or a wait, but not find one. */
    @ArchTest
    static final ArchRule onlyTheTimelineComputesDowntime = noClasses().that()
            .resideOutsideOfPackage("dev.longhaul.results.timeline").should()
            .accessTargetWhere(describe("finds or makes an outage", access -> access.getTarget().getFullName()
                    .matches(".*[.]timeline[.]((Wait|Outage|SlowPeriod)[.]<init>|PartialOutage[.]find)[(].*")));

    /** Other code asks a configuration for its targets, which every configuration has. */
    @ArchTest
    static final ArchRule fewResultsAskWhetherServicesFailInTurn = noClasses().that().resideInAPackage(RESULTS)
            .and().haveNameNotMatching(".*[.](SystemTrait|Targets[$]Builder|Applicability|Facts|Words|FilmPages)")
            .should().accessField(SystemTrait.class, "SERVICE_FAULTS");

    @ArchTest
    static final ArchRule theEngineKnowsNoCluster = noClasses().that().resideInAPackage(ENGINE).should()
            .dependOnClassesThat(resideInAPackage(CHAOS).and(resideOutsideOfPackage(ENGINE)));

    /** Its factories are released, so that it names them all. */
    @ArchTest
    static final ArchRule onlyTheBackendKnowsWhatIsBehindIt = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos..").and()
            .resideOutsideOfPackages("dev.longhaul.chaos.cluster.*", RUNTIME).and()
            .haveNameNotMatching(Backend.class.getName()).should()
            .dependOnClassesThat(resideInAPackage("dev.longhaul.chaos.cluster.*")
                    .and(resideOutsideOfPackage("dev.longhaul.chaos.cluster.aim")));

    @ArchTest
    static final ArchRule runtimesKnowNoKindOfCluster = noClasses().that().resideInAPackage(RUNTIME).should()
            .dependOnClassesThat(resideInAPackage("dev.longhaul.chaos.cluster.*")
                    .and(resideOutsideOfPackage("dev.longhaul.chaos.cluster.place")));

    @ArchTest
    static final ArchRule runtimesKnowNoBackend = noClasses().that().resideInAPackage(RUNTIME).should()
            .dependOnClassesThat().belongToAnyOf(Backend.class, Cluster.class);

    /** Runtimes use these two packages. The deprecated classes in them are released facades. */
    @ArchTest
    static final ArchRule whatRuntimesUseKnowsNoRuntime = noClasses().that()
            .resideInAnyPackage("dev.longhaul.chaos.cluster", "dev.longhaul.chaos.cluster.place")
            .and(not(belongTo(annotatedWith(Deprecated.class)))).should().dependOnClassesThat()
            .resideInAPackage(RUNTIME);

    /** The last three classes hold the project, and hand it to the classes that are named after Compose. */
    @ArchTest
    static final ArchRule onlyComposeClassesAskForTheProject = noClasses().that()
            .haveNameNotMatching(".*[.](compose[.].*|Compose.*|Kubernetes.*|ProjectDeployment|"
                    + "SystemDescriptor|DescribedSystem|SystemChoice)")
            .should().accessTargetWhere(describe("asks for a Compose project, and not for Packaging or a SystemTrait",
                    access -> access.getTarget().getFullName()
                            .matches("dev[.]longhaul[.].*[.](compose|isCompose)[(]([\\w.]+Cell)?[)]")));

    @ArchTest
    static final ArchRule realClustersKnowNoParticularRuntime = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.cluster.real").should().dependOnClassesThat()
            .haveNameMatching(".*[.]runtime[.](Compose|Container|Process).*");

    @ArchTest
    static final ArchRule clustersStandSideBySide = slices().matching("dev.longhaul.chaos.cluster.(*)").should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyTheEngineSpeaksToContainers = noClasses().that().resideInAPackage(CHAOS).and()
            .resideOutsideOfPackage(ENGINE).should().dependOnClassesThat()
            .resideInAnyPackage("org.testcontainers..", "com.github.dockerjava..");

    /** The package {@code links} is the adapter's client layer, and a released method of ClusterPlace returns the client. */
    @ArchTest
    static final ArchRule onlyTheAdapterKnowsToxiproxysClient = noClasses().that()
            .resideOutsideOfPackages(ADAPTER, "dev.longhaul.links").and()
            .doNotHaveFullyQualifiedName("dev.longhaul.chaos.cluster.place.ClusterPlace").should().dependOnClassesThat()
            .resideInAPackage("eu.rekawek.toxiproxy..");

    @ArchTest
    static final ArchRule onlyTheAdapterDrivesProxies = noClasses().that().resideInAPackage(CHAOS).and()
            .resideOutsideOfPackage(ADAPTER).should().dependOnClassesThat()
            .belongToAnyOf(Links.class, LinkLoss.class, LinkCounts.class);

    @ArchTest
    static final ArchRule theNetworkInterfaceKnowsNoProxy = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.network").or().haveSimpleName("EmulatedLinks").should()
            .dependOnClassesThat().resideInAnyPackage(ADAPTER, "dev.longhaul.links.embedded");

    @ArchTest
    static final ArchRule onePackageKnowsSpark = noClasses().that()
            .resideOutsideOfPackage("dev.longhaul.chaos.spark..").should().dependOnClassesThat()
            .resideInAnyPackage("org.apache.spark..", "scala..");

    @ArchTest
    static final ArchRule protocolsKnowNothingOfEachOther = slices().matching("dev.longhaul.chaos.system.(*)..")
            .should().notDependOnEachOther();

    @ArchTest
    static final ArchRule onlyTheirListKnowsWhichProtocolsThereAre = noClasses().that()
            .resideOutsideOfPackage(PROTOCOLS).and().doNotHaveSimpleName("Protocols").should().dependOnClassesThat()
            .resideInAPackage(PROTOCOLS);

    @ArchTest
    static final ArchRule theSimulatorKnowsNoRealLinks = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.simulation..")
            .should().dependOnClassesThat().resideInAPackage(LINKS);

    @ArchTest
    static final ArchRule theSimulatorUsesOnlyTheStateMachineOfTheNode = noClasses().that()
            .resideInAPackage("dev.longhaul.chaos.simulation..").should()
            .dependOnClassesThat(resideInAPackage(NODE).and(not(nameMatching(
                    ".*[.](KeyValueMachine|PaxosMachine|KeyOperation|OperationCodec|Result|Slots)([$].*)?"))));

    @ArchTest
    static final ArchRule trialsSeeOnlyTheSeam = noClasses().that().implement(dev.longhaul.chaos.scenario.Trial.class)
            .or()
            .haveSimpleName("TrialSteps").should().dependOnClassesThat()
            .resideInAnyPackage("java.util.concurrent..", "org.awaitility..", "dev.longhaul.links..",
                    "dev.longhaul.node..")
            .orShould().callMethod(System.class, "nanoTime").orShould().callMethod(System.class, "currentTimeMillis")
            .orShould().dependOnClassesThat().areAssignableTo(Thread.class);

    @ArchTest
    static final ArchRule clientsKnowOnlyTheirTransport = noClasses().that()
            .haveNameMatching(
                    ".*\\.workload\\.(Answer|Belief|Client|ClientGroup|ClientOperation|Locks|OperationPlan|Scouts|Sightings|Transport)(\\$.*)?")
            .should().dependOnClassesThat().resideInAnyPackage("io.netty..", "java.util.concurrent..", "java.net..")
            .orShould().callMethod(System.class, "nanoTime").orShould().callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule nobodyKnowsTestsOfOnesOwn = noClasses().that().resideOutsideOfPackage(JUNIT).should()
            .dependOnClassesThat()
            .resideInAnyPackage(JUNIT, "org.junit..", "org.assertj..", "org.opentest4j..");
}
