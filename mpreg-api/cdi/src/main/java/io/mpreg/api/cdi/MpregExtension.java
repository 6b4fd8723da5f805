package io.mpreg.api.cdi;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregConfigException;
import io.mpreg.api.cache.MpregCached;
import io.mpreg.api.cache.MpregInvalidate;
import io.mpreg.api.cache.MpregRegion;
import io.mpreg.api.carrier.MpregCarrier;
import io.mpreg.api.cdi.bean.EjbUsers;
import io.mpreg.api.cdi.bean.StartGate;
import io.mpreg.api.cdi.cache.CacheCalls;
import io.mpreg.api.cdi.cache.CacheMethods;
import io.mpreg.api.cdi.cache.DeclaredRegions;
import io.mpreg.api.cdi.carrier.CarrierChecks;
import io.mpreg.api.cdi.client.InjectedClient;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.cdi.definition.UnseenAnnotations;
import io.mpreg.api.cdi.lock.LockedCalls;
import io.mpreg.api.cdi.method.ObservedCalls;
import io.mpreg.api.cdi.method.ServedMethods;
import io.mpreg.api.cdi.monitor.MonitorBeans;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.cdi.node.DrivenBeans;
import io.mpreg.api.cdi.node.NodeTracker;
import io.mpreg.api.cdi.payload.Cases;
import io.mpreg.api.cdi.payload.DeclaredPayloads;
import io.mpreg.api.cdi.payload.SuppliedCodec;
import io.mpreg.api.cdi.rewrite.AnnotationRewriter;
import io.mpreg.api.cdi.security.MethodGuard;
import io.mpreg.api.cdi.sharedcache.EntityCaches;
import io.mpreg.api.cdi.transaction.ApplicationTransactions;
import io.mpreg.api.cdi.transaction.RetriedCalls;
import io.mpreg.api.codec.Compatibility;
import io.mpreg.api.config.Configuration;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.edition.EditionOption;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.lock.MpregLocked;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.route.MpregBinding;
import io.mpreg.api.rpc.MpregFunction;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.schedule.MpregSchedule;
import io.mpreg.api.spi.EjbLifecycle;
import io.mpreg.api.spi.ServerRuntime;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.api.topic.OnTopic;
import io.mpreg.api.topic.SubscriptionOptions;
import io.mpreg.client.ApplicationRuntime;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.Receivers;
import io.mpreg.wire.monitor.SetupCheck;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.enterprise.inject.spi.DeploymentException;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.interceptor.InterceptorBinding;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The CDI extension that provides the injected client and registers the annotated methods of one
 * application. The container loads it as a service; applications do not use it directly.
 *
 * <p><b>Threads.</b> The container calls it on one thread at a time.
 *
 * <p><b>Failure.</b> An invalid annotation is a definition error and keeps the application from
 * starting.
 *
 * @since 0.1
 */
@ApiStatus.Internal
public class MpregExtension implements Extension {

    private static final System.Logger LOG = System.getLogger(MpregExtension.class.getName());

    private final Supplier<Function<String, Optional<String>>> configuration;
    private final NodeTracker node;
    private final InjectedClient client;
    private final ApplicationTransactions transactions;
    private final ObservedCalls observed;
    private final ServedMethods methods;
    private final CarrierChecks carrierChecks;
    private final CacheMethods cacheMethods;
    private final DeclaredRegions declaredRegions = new DeclaredRegions();
    private final MonitorBeans monitors = new MonitorBeans();
    private final SuppliedCodec codec = new SuppliedCodec();
    private final DeclaredPayloads payloads = new DeclaredPayloads();
    private final UnseenAnnotations unseen = new UnseenAnnotations();
    private final EjbUsers ejbUsers = new EjbUsers();
    private final DrivenBeans driven;
    private final StartGate gate;
    private final CacheCalls cacheCalls;
    private final ServiceInjectionPoints services;
    private final RegionInjectionPoints regions;
    private final SenderInjectionPoints senders;
    private final AnnotationRewriter rewriter;
    private final LockedCalls locked;
    private final AtomicBoolean used = new AtomicBoolean();
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private volatile boolean serving;
    private volatile List<SetupCheck> caches = List.of();

    /** Creates the extension; called by the container. */
    public MpregExtension() {
        this(Application::configuration, ApplicationHost.SERVER, Application::capture);
    }

    MpregExtension(
            Supplier<Application> capture,
            Supplier<Function<String, Optional<String>>> configuration) {
        this(capture, configuration, ApplicationHost.SERVER);
    }

    MpregExtension(
            Supplier<Application> capture,
            Supplier<Function<String, Optional<String>>> configuration,
            ApplicationHost host) {
        this(configuration, host, concurrency -> capture.get());
    }

    private MpregExtension(
            Supplier<Function<String, Optional<String>>> configuration,
            ApplicationHost host,
            IntFunction<Application> capture) {
        this.configuration = configuration;
        this.node = new NodeTracker(() -> captured(capture), host);

        this.carrierChecks = new CarrierChecks(node.carriers());
        this.cacheMethods = new CacheMethods(carrierChecks);
        this.transactions = new ApplicationTransactions(node, host.clock());
        this.gate = new StartGate(ejbUsers, node, transactions::callClean);
        this.driven = new DrivenBeans(node);
        this.client = new InjectedClient(node, transactions);
        this.observed = new ObservedCalls(transactions);
        this.cacheCalls = new CacheCalls(node, cacheMethods, transactions, codec::rules);
        this.rewriter = new AnnotationRewriter(() -> Configuration.from(configuration.get()));
        this.locked = new LockedCalls(node, client.locks(), transactions, rewriter);
        this.methods = new ServedMethods(transactions, observed, locked);
        this.senders = new SenderInjectionPoints(rewriter, payloads);
        this.services = new ServiceInjectionPoints(client, rewriter);
        this.regions = new RegionInjectionPoints();
    }

    private Application captured(IntFunction<Application> capture) {
        Application application = capture.apply(methods.concurrency()).withCodec(codec::replacing);
        gate.watchStart(application.threads());
        return application;
    }

    void annotations(@Observes BeforeBeanDiscovery discovery) {
        AnnotationDeclarations.declare(discovery);
        rewriter.begin();
    }

    /* Late, so that it sees the annotations that other extensions add. */
    void rewrite(
            @Observes
                    @Priority(Integer.MAX_VALUE - 1)
                    @WithAnnotations({
                        MpregConsumer.class,
                        MpregSubscribe.class,
                        OnTopic.class,
                        MpregFunction.class,
                        MpregProvider.class,
                        MpregSchedule.class,
                        MpregElected.class,
                        MpregDeposed.class,
                        MpregLocked.class,
                        MpregCached.class,
                        MpregInvalidate.class,
                        MpregRegion.class,
                        MpregRegion.List.class,
                        MpregBinding.class,
                        MpregBinding.List.class
                    })
                    ProcessAnnotatedType<?> type) {
        rewriter.rewrite(type);
    }

    void consumers(
            @Observes
                    @WithAnnotations({
                        MpregConsumer.class,
                        MpregSchedule.class,
                        SubscriptionOptions.class
                    })
                    ProcessAnnotatedType<?> type) {
        AnnotationDeclarations.observeConsumers(type);
    }

    void subscribers(
            @Observes @WithAnnotations(MpregSubscribe.class) ProcessAnnotatedType<?> type) {
        AnnotationDeclarations.observeSubscribers(type);
    }

    /* Fault Tolerance may be absent, so the event cannot name its annotation. */
    void retries(
            @Observes @WithAnnotations(InterceptorBinding.class) ProcessAnnotatedType<?> type) {
        AnnotationDeclarations.observeRetries(type);
    }

    void guards(
            @Observes @WithAnnotations({InterceptorBinding.class, Stereotype.class})
                    ProcessAnnotatedType<?> type) {
        GuardedMethods.bind(type);
    }

    void type(
            @Observes
                    @WithAnnotations({
                        MpregConsumer.class,
                        MpregSubscribe.class,
                        MpregFunction.class,
                        MpregSchedule.class,
                        MpregElected.class,
                        MpregProvider.class,
                        MpregCarrier.class,
                        MpregLocked.class
                    })
                    ProcessAnnotatedType<?> type) {
        unseen.discovered(type.getAnnotatedType().getJavaClass());
    }

    /* EJBs may be absent, so the event cannot name their annotation. */
    void anyType(@Observes ProcessAnnotatedType<?> type) {
        driven.inspect(type.getAnnotatedType().getJavaClass());
        carrierChecks.type(type.getAnnotatedType().getJavaClass());
    }

    void bean(@Observes ProcessManagedBean<?> bean, BeanManager manager) {
        node.startup().include(bean.getAnnotatedBeanClass().getJavaClass());
        unseen.discovered(bean.getAnnotatedBeanClass().getJavaClass());
        if (!rewriter.admit(bean.getAnnotatedBeanClass().getJavaClass())) {
            return;
        }
        node.carriers().inspect(bean.getBean(), bean.getAnnotatedBeanClass(), manager);
        locked.inspect(bean.getAnnotatedBeanClass());
        UnseenAnnotations.inInterfaces(bean.getAnnotatedBeanClass()).forEach(MpregExtension::warn);
        methods.inspect(bean.getBean(), bean.getAnnotatedBeanClass());
        monitors.inspect(bean.getBean());
        cacheMethods.inspect(bean.getAnnotatedBeanClass());
        declaredRegions.inspect(bean.getAnnotatedBeanClass());
        payloads.inspect(bean.getAnnotatedBeanClass());
    }

    void anyBean(@Observes ProcessBean<?> bean) {
        codec.inspect(bean.getBean(), bean.getAnnotated());
        ejbUsers.inspect(bean);
    }

    void injected(@Observes ProcessInjectionPoint<?, ?> point) {
        InjectionPoint injected = point.getInjectionPoint();
        if (injected.getMember() != null) {
            node.startup().include(injected.getMember().getDeclaringClass());
        }
        services.inspect(injected);
        regions.inspect(injected, rewriter);
        senders.inspect(injected);
        payloads.inspect(injected, ServiceInjectionPoints.injected(injected.getType()));
        if (ServiceInjectionPoints.injected(injected.getType()) == MpregClient.class
                && injected.getMember().getDeclaringClass() != RegionProducer.class) {
            used.set(true);
        }
    }

    void observer(@Observes ProcessObserverMethod<?, ?> observer) {
        ObserverMethod<?> method = observer.getObserverMethod();
        String name =
                observer instanceof ProcessSyntheticObserverMethod<?, ?>
                        ? method.getBeanClass().getName()
                        : DefinitionErrors.name(observer.getAnnotatedMethod().getJavaMember());
        payloads.inspect(method, name);
        ejbUsers.inspect(method);
        gate.expect(observer);
        methods.inspect(
                method,
                name,
                observer instanceof ProcessSyntheticObserverMethod<?, ?>
                        ? null
                        : observer.getAnnotatedMethod().getJavaMember(),
                observer instanceof ProcessSyntheticObserverMethod<?, ?>
                        ? MethodGuard.NONE
                        : MethodGuard.of(
                                observer.getAnnotatedMethod(),
                                observer.getAnnotatedMethod().getDeclaringType()));
    }

    void beans(@Observes AfterBeanDiscovery discovery, BeanManager manager) {
        discovery
                .<MpregClient>addBean()
                .id(beanId(MpregClient.class.getName()))
                .types(MpregClient.class, Object.class)
                .scope(ApplicationScoped.class)
                .createWith(context -> client);
        share(discovery, CacheCalls.class, () -> cacheCalls);
        share(discovery, LockedCalls.class, () -> locked);
        share(discovery, AnnotationRewriter.class, () -> rewriter);
        share(discovery, ObservedCalls.class, () -> observed);
        share(discovery, RetriedCalls.class, transactions::tries);
        // If an application sees two copies of this jar, Weld takes the qualifier of only one.
        if (manager.isQualifier(MpregTransactions.class)) {
            discovery
                    .<MpregClient>addBean()
                    .id(beanId(MpregTransactions.class.getName()))
                    .types(MpregClient.class, Object.class)
                    .qualifiers(Literals.transactions(TransactionMode.JOIN))
                    .scope(Dependent.class)
                    .produceWith(
                            beans ->
                                    client.at(beans.select(InjectionPoint.class).get())
                                            .passivatedWith(manager));
        }
        share(discovery, InjectedClient.class, () -> client);
        share(discovery, ApplicationRuntime.class, this::runtime);
        share(discovery, Receivers.class, node::receivers);
        share(discovery, EjbLifecycle.class, () -> gate);
        // For the test kit, whose own client converts values as the application does.
        share(discovery, SuppliedCodec.class, () -> codec);
        observeStop(discovery);
        codec.discovered(manager);
        services.beans(discovery);
        // Now, because a bean may use a region before the application has started.
        declaredRegions.specs().forEach(node.regions()::add);
        methods.addTo(carrierChecks);
        locked.addTo(carrierChecks);
        Stream.of(
                        rewriter.problems(),
                        carrierChecks.problems(),
                        senders.problems(),
                        locked.problems(),
                        methods.problems(),
                        cacheMethods.problems(),
                        declaredRegions.problems(),
                        services.problems(),
                        regions.problems())
                .flatMap(List::stream)
                .forEach(text -> discovery.addDefinitionError(new DefinitionException(text)));
    }

    /* Dependent scope, so that users get the object itself and no proxy from another class loader. */
    private static <T> void share(AfterBeanDiscovery discovery, Class<T> type, Supplier<T> object) {
        discovery
                .<T>addBean()
                .id(beanId(type.getName()))
                .types(type)
                .scope(Dependent.class)
                .createWith(context -> object.get());
    }

    private ApplicationRuntime runtime() {
        Application application = node.application();
        return new ApplicationRuntime(application.threads(), application.settings().maxRunTime());
    }

    /**
     * Checks the configuration at the last moment at which the container can refuse the
     * application.
     */
    void validated(@Observes AfterDeploymentValidation validation) {
        // Elsewhere, as in a test, the class path has more than the application.
        if (ServerRuntime.isPresent()) {
            ClassLoader application = Application.contextLoader();
            try (ClientThreads background = ClientThreads.own()) {
                background.dedicate(
                        () -> unseen.outsideBeans(application).forEach(MpregExtension::warn));
            }
        }
        carrierChecks.warnings().forEach(MpregExtension::warn);
        if (isUsed() || codec.isPresent()) {
            checkDeclarations(validation);
        }
        if (isUsed()) {
            Function<String, Optional<String>> keys = configuration.get();
            ApplicationSettings.unexpanded(keys).forEach(validation::addDeploymentProblem);
            methods.configure(keys)
                    .forEach(
                            text -> validation.addDeploymentProblem(new DeploymentException(text)));
            methods.declare(node.prerequisites());
            driven.declare();
            // No error, because a key of the server may be meant for another application.
            rewriter.unknownKeys().forEach(MpregExtension::warn);
            caches =
                    EntityCaches.check(
                            locked.methods(),
                            methods.durable(),
                            node.host().defaultsToEclipseLink());
            caches.forEach(one -> warn(one.finding() + ". " + one.remedy()));
        }
    }

    private static void warn(String text) {
        LOG.log(System.Logger.Level.WARNING, "{0}", text);
    }

    private void checkDeclarations(AfterDeploymentValidation validation) {
        try {
            Edition edition = editionToDeploy();
            report(carrierChecks.problemIn(edition).stream().toList(), true, validation);
            Cases cases = new Cases(codec.rules(), edition);
            report(
                    cases.rules().map(rules -> payloads.check(rules, cases)).orElse(List.of()),
                    edition.has(EditionOption.TYPED_PAYLOADS),
                    validation);
            report(
                    Stream.concat(payloads.mistakes(cases).stream(), methods.mistakes().stream())
                            .toList(),
                    edition.has(EditionOption.STRICT_CHECKS),
                    validation);
        } catch (MpregConfigException | DeploymentException e) {
            validation.addDeploymentProblem(e);
        }
    }

    private static void report(
            List<String> problems, boolean refused, AfterDeploymentValidation validation) {
        for (String text : problems) {
            if (refused) {
                validation.addDeploymentProblem(new DeploymentException(text));
            } else {
                warn(text);
            }
        }
    }

    /* A wrong transaction mode fails the application's operations, and not its deployment. */
    private Edition editionToDeploy() {
        Function<String, Optional<String>> keys = configuration.get();
        String mode = EditionOption.TRANSACTIONS.key();
        try {
            return Edition.read(key -> key.equals(mode) ? Optional.empty() : keys.apply(key));
        } catch (MpregConfigException e) {
            // Open Liberty logs only the message of the outermost exception.
            throw new DeploymentException(e.code().id() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a bean id that is unique to this copy of the jar. An application may see its own copy
     * and the server's. Their beans must differ in id and in the proxy class name derived from it.
     */
    static String beanId(String name) {
        CodeSource source = MpregExtension.class.getProtectionDomain().getCodeSource();
        return source == null ? name : name + " of " + source.getLocation();
    }

    /**
     * Captures the application's context and registers its methods. This event is the last chance
     * to get the context without a request.
     */
    void started(
            @Observes @Initialized(ApplicationScoped.class) Object event, BeanManager manager) {
        if (!started.compareAndSet(false, true) || !isUsed()) {
            return;
        }
        try {

            logMissingEdition();
            transactions.start(methods.consumerTransactions());
            gate.started().thenRun(() -> transactions.afterStartup(gate::isDeployed));
            node.regions().start();
            node.startup().follow(node.application().settings().edition());
            methods.start(manager, node, gate, codec.rules());
            driven.start();
            monitors.start(manager, node, gate);
            serving = true;
            node.receivers().describe(() -> transactions.setup(caches));
            node.receivers()
                    .start(
                            node.application().name(),
                            node.application().threads(),
                            node::connectedClient);
        } catch (MpregConfigException e) {
            LOG.log(System.Logger.Level.ERROR, "MPREG is unavailable: {0}", e.toString());
        }
    }

    private void logMissingEdition() {
        if (configuration.get().apply(Compatibility.KEY).orElse("").isBlank()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "application ''{0}'' names no edition, so it has the defaults of 0.4; set {1} to the release that it was written for, or to 0.5 if it is new",
                    node.application().name(),
                    Compatibility.KEY);
        }
    }

    private boolean isUsed() {
        return used.get()
                || !methods.isEmpty()
                || !monitors.isEmpty()
                || !cacheMethods.isEmpty()
                || !declaredRegions.specs().isEmpty()
                || !services.isEmpty()
                || regions.isUsed()
                || senders.isUsed()
                || !locked.isEmpty();
    }

    void initializing(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object event) {
        node.startup().enter();
    }

    /* Open Liberty serves calls of EJBs from just after Startup until just after Shutdown. */
    void startup(@Observes @Priority(Integer.MAX_VALUE) Startup event) {
        gate.open(serving);
    }

    /*
     * The stop waits for running calls. In a method of the extension it would hold a lock of Weld,
     * which a call needs to create an EJB or another unmanaged instance.
     */
    private void observeStop(AfterBeanDiscovery discovery) {
        discovery.addObserverMethod(
                new StopObserver(
                        getClass(), Shutdown.class, Set.of(), Integer.MAX_VALUE, gate::close));
        discovery.addObserverMethod(
                new StopObserver(
                        getClass(),
                        Object.class,
                        Set.of(BeforeDestroyed.Literal.APPLICATION),
                        ObserverMethod.DEFAULT_PRIORITY,
                        this::stop));
    }

    void stopped(@Observes BeforeShutdown shutdown) {
        stop();
        client.locks().release();
        node.close();
    }

    private void stop() {
        if (stopped.compareAndSet(false, true)) {
            client.locks().resign();
            gate.close();
            monitors.stop();
            node.receivers().close();
            node.early().close();
            methods.stop(node);
            transactions.stop();
            codec.stop();
        }
    }
}
