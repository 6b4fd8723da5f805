package io.mpreg;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.junit.CacheMode;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.mpreg.engine.cluster.spi.CheckReturnValue;
import io.mpreg.engine.cluster.spi.OutboxFrame;
import io.mpreg.engine.cluster.spi.SendResult;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.queue.cluster.ClusterQueues;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/** The rules for dependencies between packages that the borders of the modules do not enforce. */
@AnalyzeClasses(
        packages = "io.mpreg",
        importOptions = ReleasedClasses.class,
        // Cached classes would crowd the heap of the later tests.
        cacheMode = CacheMode.PER_CLASS)
@ArchTag("slow")
class ArchitectureTest {

    private static final String WORKFLOW = "io.mpreg.engine.rpc.workflow";
    private static final String SEARCH = "io.mpreg.engine.rpc.search";

    @ArchTest static final ArchTests subpackages = ArchTests.in(SubpackageRules.class);

    private static final String[] MODULE = {
        "io.mpreg.engine..",
        "io.mpreg.ejb..",
        "io.mpreg.config..",
        "io.mpreg.executor..",
        "io.mpreg.jmx..",
        "io.mpreg.network.."
    };

    private static final String[] CONTAINER = {
        "jakarta..", "org.eclipse.microprofile..", "io.opentelemetry.."
    };

    /** Methods that ask the machine for the time, by class. */
    private static final Map<String, Set<String>> CLOCKS =
            Map.of(
                    System.class.getName(),
                    Set.of("nanoTime", "currentTimeMillis"),
                    Instant.class.getName(),
                    Set.of("now"),
                    Thread.class.getName(),
                    Set.of("sleep", "start"));

    @ArchTest
    static final ArchRule theEngineUsesOnlyTheCoreOfTheJdk =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(
                                            "javax..",
                                            "jdk..",
                                            "sun..",
                                            "com.sun..",
                                            "org.w3c..",
                                            "org.xml..",
                                            "org.slf4j..")
                                    .and(
                                            DescribedPredicate.not(
                                                    resideInAPackage("javax.transaction.xa"))));

    @ArchTest
    static final ArchRule onlyItsAdapterKnowsMicroRaft =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.mpreg.engine.consensus.raft", "io.mpreg.engine.consensus.microraft")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.microraft..");

    @ArchTest
    static final ArchRule onePackageKnowsTheInternalsOfMicroRaft =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.mpreg.engine.consensus.microraft")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.microraft..impl..");

    @ArchTest
    static final ArchRule onlySelectorsKnowArtemis =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("io.mpreg.engine.selector")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("org.apache.activemq.artemis..");

    /** The root POM lists the simulators. The compiler sees them, but the EAR lacks them. */
    @ArchTest
    static final ArchRule onlyTestsUseTheSimulators =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            ".*\\.(VirtualTime|HeapFolder|Simulated(Database|Group|Network)|HeapStreams|MemoryStore).*");

    @ArchTest
    static final ArchRule enginePackagesFormNoCycle =
            slices().matching("io.mpreg.engine.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule subpackagesFormNoCycle =
            slices().matching("io.mpreg.engine.(**)").should().beFreeOfCycles();

    /**
     * A handle and its watches point at each other, because a map between them would cost each
     * waiting workflow more heap.
     */
    @ArchTest
    static final ArchRule theFilesOfWorkflowsFormNoCycle =
            slices().assignedFrom(filesOf(WORKFLOW))
                    .should()
                    .beFreeOfCycles()
                    .ignoreDependency(WORKFLOW + ".WorkflowHandle", WORKFLOW + ".Watch")
                    .ignoreDependency(WORKFLOW + ".WorkflowHandle", "[L" + WORKFLOW + ".Watch;");

    /** The layers keep the route to the leader, in {@code rpc.remote}, below the search. */
    @ArchTest
    static final ArchRule theSearchAmongSingleStoresHasOneDoor =
            classes()
                    .that()
                    .resideInAPackage(SEARCH)
                    .and()
                    .areTopLevelClasses()
                    .and()
                    .arePublic()
                    .should()
                    .haveSimpleName("SingleStores")
                    .andShould()
                    .onlyHaveDependentClassesThat()
                    .haveNameMatching(".*\\.rpc\\.cluster\\.(ClusterRpc|RemoteRequests)");

    private static SliceAssignment filesOf(String packageName) {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().equals(packageName)
                        ? SliceIdentifier.of(
                                type.getBaseComponentType().getName().split("\\$", 2)[0])
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the files of " + packageName;
            }
        };
    }

    @ArchTest
    static final ArchRule topicsSeeNoSibling =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.topic..")
                    .should()
                    .dependOnClassesThat(siblingsOf("topic"));

    @ArchTest
    static final ArchRule timeSeesNoSibling =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.time..")
                    .should()
                    .dependOnClassesThat(siblingsOf("time"));

    @ArchTest
    static final ArchRule theJournalSeesNoSibling =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.journal..")
                    .should()
                    .dependOnClassesThat(siblingsOf("journal"));

    @ArchTest
    static final ArchRule queuesKnowAStoreAndNotTheJournal =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.queue..")
                    .and()
                    .resideOutsideOfPackages(
                            "io.mpreg.engine.queue.store", "io.mpreg.engine.queue.replica")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.mpreg.engine.journal..");

    @ArchTest
    static final ArchRule noPartOfTheQueuesPointsBackAtTheirFacade =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.queue..")
                    .and(
                            DescribedPredicate.not(
                                    JavaClass.Predicates.belongToAnyOf(QueueEngine.class)))
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(QueueEngine.class);

    @ArchTest
    static final ArchRule onlyItsPlacementKnowsTheClusterOfTheQueues =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.engine.queue")
                    .and()
                    .doNotHaveSimpleName("ClusterPlacement")
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(ClusterQueues.class);

    @ArchTest
    static final ArchRule nothingBelowKnowsConnections =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.mpreg.engine.rpc..",
                            "io.mpreg.engine.pubsub..",
                            "io.mpreg.engine.queue..",
                            "io.mpreg.engine.cache..",
                            "io.mpreg.engine.route..",
                            "io.mpreg.engine.gate..",
                            "io.mpreg.engine.monitor..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.mpreg.engine.transport..");

    @ArchTest
    static final ArchRule beansLiveWithTheBeans =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.mpreg.ejb..", "io.mpreg.api.cdi..")
                    .should()
                    .beAnnotatedWith(Singleton.class)
                    .orShould()
                    .beAnnotatedWith(Stateless.class)
                    .orShould()
                    .beAnnotatedWith(ApplicationScoped.class);

    @ArchTest
    static final ArchRule onlyTheBeansKnowTheContainer =
            noClasses()
                    .that()
                    .resideInAnyPackage(MODULE)
                    .and()
                    .resideOutsideOfPackage("io.mpreg.ejb..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(CONTAINER).or(resideInAPackage("io.mpreg.ejb..")));

    /* The exceptions serve a class beside them: as its interface, retry signal or guarded loader. */
    @ArchTest
    static final ArchRule codeThatNeedsNoContainerLivesOutsideTheBeans =
            classes()
                    .that()
                    .resideInAPackage("io.mpreg.ejb..")
                    .and()
                    .areTopLevelClasses()
                    .and()
                    .haveNameNotMatching(
                            ".*\\.(package-info|Vitals|LocalVitals|StorageInUseException|Telemetry)")
                    .should(ArchCondition.from(usesTheContainer()));

    @ArchTest
    static final ArchRule packagesBesideTheEngineFormNoCycle =
            slices().matching("io.mpreg.(*)..")
                    .that(
                            DescribedPredicate.describe(
                                    "are in this module",
                                    slice -> slice.stream().anyMatch(resideInAnyPackage(MODULE))))
                    .should()
                    .beFreeOfCycles();

    @ArchTest
    static final ArchRule timeAndThreadsComeFromOutside =
            noClasses()
                    .that()
                    .resideInAnyPackage(MODULE)
                    .and()
                    .resideOutsideOfPackages("io.mpreg.engine.time..", "io.mpreg.executor..")
                    .should()
                    .callMethodWhere(asksForTheTime())
                    .orShould()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "java\\.util\\.Timer|java\\.util\\.concurrent\\.Executors"
                                    + "|java\\.util\\.concurrent\\.ForkJoinPool");

    /** An implementation of a frame is called through the interface, which has the mark. */
    @ArchTest
    static final ArchRule noResultOfASendIsIgnoredByAccident =
            methods()
                    .that()
                    .haveRawReturnType(SendResult.class)
                    .and()
                    .areDeclaredInClassesThat(
                            DescribedPredicate.not(
                                    JavaClass.Predicates.implement(OutboxFrame.class)
                                            .or(JavaClass.Predicates.type(SendResult.class))))
                    .should()
                    .beAnnotatedWith(CheckReturnValue.class);

    @ArchTest
    static final ArchRule nothingIsSerialized =
            noClasses()
                    .that()
                    .resideInAnyPackage("io.mpreg..")
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching("java\\.io\\.Object(In|Out)putStream");

    @ArchTest
    static final ArchRule noStaticStateChanges =
            fields().that()
                    .areStatic()
                    .and()
                    .areDeclaredInClassesThat()
                    .resideInAnyPackage(MODULE)
                    .should()
                    .beFinal();

    private static DescribedPredicate<JavaClass> usesTheContainer() {
        return DescribedPredicate.describe(
                "use an API of the container",
                type ->
                        type.getDirectDependenciesFromSelf().stream()
                                        .map(Dependency::getTargetClass)
                                        .anyMatch(resideInAnyPackage(CONTAINER))
                                || type.getCodeUnits().stream()
                                        .flatMap(code -> code.getTryCatchBlocks().stream())
                                        .flatMap(block -> block.getCaughtThrowables().stream())
                                        .anyMatch(resideInAnyPackage(CONTAINER)));
    }

    private static DescribedPredicate<JavaClass> siblingsOf(String room) {
        String own = "io.mpreg.engine." + room;
        return DescribedPredicate.describe(
                "are in other rooms of the engine than " + room + " and time",
                type ->
                        type.getPackageName().startsWith("io.mpreg.engine.")
                                && !type.getPackageName().startsWith(own)
                                && !type.getPackageName().startsWith("io.mpreg.engine.time"));
    }

    private static DescribedPredicate<JavaCall<?>> asksForTheTime() {
        return DescribedPredicate.describe(
                "asks the machine for the time, or lets threads sleep or start",
                call ->
                        CLOCKS.getOrDefault(call.getTargetOwner().getName(), Set.of())
                                        .contains(call.getTarget().getName())
                                && !call.getOwner()
                                        .getModifiers()
                                        .contains(JavaModifier.SYNTHETIC));
    }
}
