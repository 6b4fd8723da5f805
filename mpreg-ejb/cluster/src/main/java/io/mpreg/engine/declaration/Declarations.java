package io.mpreg.engine.declaration;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.cluster.Cluster;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.registry.spi.Definition;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Registry;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.name.Version;
import io.mpreg.wire.rpc.FunctionSignature;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The definitions that have a source of their own, and that no import may therefore prune. Each is
 * named by its kind, a blank and its name. The statement of an application also has its functions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Declarations {

    /**
     * The definitions that an application declared at its last start.
     *
     * @param removed the functions of its earlier starts that it now lacks, the latest first
     * @param local whether the application is in a server; false if a node of 0.5.0 has stored it
     */
    record Statement(
            String application,
            List<String> definitions,
            List<FunctionSignature> functions,
            List<String> removed,
            boolean local) {
        Statement(String application, List<String> definitions) {
            this(application, definitions, List.of(), List.of(), false);
        }

        Statement with(Caller by, List<FunctionSignature> present, Stream<Statement> earlier) {
            Set<String> names =
                    present.stream().map(FunctionSignature::function).collect(Collectors.toSet());
            return new Statement(
                    application,
                    definitions,
                    present,
                    earlier.flatMap(Statement::everDeclared)
                            .filter(name -> !names.contains(name))
                            .distinct()
                            .limit(MAX_REMOVED)
                            .toList(),
                    by.origin() == Caller.Origin.LOCAL);
        }

        Stream<String> everDeclared() {
            return Stream.concat(
                    functions.stream().map(FunctionSignature::function), removed.stream());
        }

        boolean hasFunctions() {
            return !functions.isEmpty() || !removed.isEmpty();
        }

        /** Returns the user in a key; empty if that is no key of this application. */
        Optional<String> principalIn(String key) {
            return key.startsWith(application + " ")
                    ? Optional.of(key.substring(application.length() + 1))
                    : Optional.empty();
        }

        /** Returns the part about its present functions. */
        Statement ofFunctions() {
            List<String> exports =
                    functions.stream()
                            .map(one -> FunctionSignature.export(one.function()))
                            .filter(Set.copyOf(definitions)::contains)
                            .toList();
            return new Statement(application, exports, functions, List.of(), local);
        }
    }

    private static final Logger LOG = System.getLogger(Declarations.class.getName());

    private static final DefinitionKind KIND = DefinitionKind.of("application");
    private static final Form<Statement> FORM =
            Form.builder(Statement.class)
                    .omitPreset("functions")
                    .omitPreset("removed")
                    .omitPreset("local")
                    .build();

    // The limits of the statements, which every node keeps on its heap.
    private static final int MAX_STATEMENT_BYTES = 256 << 10;
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_STATEMENTS = 1_000;
    private static final int MAX_REMOVED = 500;

    private final Registry registry;
    private final StartFiles startFiles;
    private final DeclaredReceivers receivers;
    private final DeclaredTopics topics;
    private final DeclaredOwners owners;

    /** The stored statements, by user and application. */
    private final Map<String, byte[]> statements = new ConcurrentHashMap<>();

    private volatile Set<String> ofStartFile = Set.of();
    private volatile BooleanSupplier imported = () -> true;
    private volatile Runnable listener = () -> {};

    /** Follows the registry, before the cluster starts. */
    public Declarations(Registry registry, Optional<Cluster> cluster, String node) {
        this.receivers = new DeclaredReceivers(registry, cluster, node);
        this.topics = new DeclaredTopics(registry, receivers);
        this.owners = new DeclaredOwners(receivers);
        this.registry = registry;
        this.startFiles = new StartFiles(registry, node);
        registry.watch(KIND, this::changed);
    }

    private void changed(String key) {
        registry.find(KIND, key)
                .ifPresentOrElse(
                        stored -> {
                            statements.put(key, stored.value());
                            owners.put(key, FORM.fromBytes(stored.value()));
                        },
                        () -> {
                            statements.remove(key);
                            owners.remove(key);
                        });
        listener.run();
    }

    /** Sets the listener for changed statements. It must not block. */
    public void watch(Runnable changed) {
        listener = changed;
    }

    /**
     * Replaces what an application declares, and blocks if that is a change. Beyond a limit it only
     * warns, because the application works all the same.
     */
    public void declare(Caller by, String application, List<String> definitions) {
        List<String> formers =
                by.baseName().isEmpty()
                        ? List.of()
                        : statements.values().stream()
                                .map(stored -> FORM.fromBytes(stored).application)
                                .filter(
                                        other ->
                                                !other.equals(application)
                                                        && isSame(by, application, other))
                                .toList();
        Stream<Statement> earlier =
                Stream.concat(Stream.of(application), formers.stream())
                        .flatMap(name -> Stream.ofNullable(statements.get(key(by, name))))
                        .map(FORM::fromBytes);
        Statement plain =
                new Statement(
                        application,
                        definitions.stream()
                                .filter(one -> !FunctionSignature.isEntry(one))
                                .sorted()
                                .toList());
        // An older client does not list its functions, so it has removed none.
        replace(
                by,
                definitions.stream()
                        .filter(FunctionSignature::isEntry)
                        .findFirst()
                        .map(entry -> plain.with(by, FunctionSignature.ofEntry(entry), earlier))
                        .orElse(plain));
        formers.forEach(former -> replace(by, new Statement(former, List.of())));
    }

    private static String key(Caller by, String application) {
        return application + " " + by.principal();
    }

    /**
     * Returns whether a stored name is the one that a caller declares, or that of its other
     * version.
     */
    public static boolean isSame(Caller by, String application, String stored) {
        return stored.equals(application)
                || (by.isApplication(application) && by.isApplication(stored));
    }

    private void replace(Caller by, Statement statement) {
        String application = statement.application;
        String key = key(by, application);
        byte[] value =
                statement.definitions.isEmpty() && !statement.hasFunctions()
                        ? null
                        : FORM.toBytes(statement);
        if (Arrays.equals(value, statements.get(key))) {
            return;
        }
        // Both parts of a key may have blanks, so another user's statement can have the same one.
        if (Optional.ofNullable(statements.get(key))
                .filter(stored -> !FORM.fromBytes(stored).application.equals(application))
                .isPresent()) {
            throw MpregRequestException.field(
                    "application",
                    "another user's application is stored under the same name; choose another");
        }
        if (value != null && statement.hasFunctions() && !hasRoom(key, value.length)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1429: there is no room for the list of the functions of application ''{0}'', so open workflows are not checked against them",
                    LogText.of(application));
            replace(by, new Statement(application, statement.definitions));
            return;
        }
        if (value != null && !hasRoom(key, value.length)) {
            LOG.log(
                    Logger.Level.WARNING,
                    "MPREG-1429: there is no room for the list of what application ''{0}'' declares, so ''mpreg definitions import --prune'' may remove that",
                    LogText.of(application));
            return;
        }
        registry.await(registry.update(KIND, key, present -> Optional.ofNullable(value)));
    }

    private boolean hasRoom(String key, int bytes) {
        Map<String, byte[]> others = new HashMap<>(statements);
        others.remove(key);
        return bytes <= MAX_STATEMENT_BYTES
                && others.size() < MAX_STATEMENTS
                && others.values().stream().mapToLong(one -> one.length).sum() + bytes <= MAX_BYTES;
    }

    /** Returns the signatures of each function that was ever declared; none for a removed one. */
    public Map<String, List<FunctionSignature>> functions() {
        Map<String, List<FunctionSignature>> all = new HashMap<>();
        for (byte[] stored : new TreeMap<>(statements).values()) {
            Statement statement = FORM.fromBytes(stored);
            statement.removed.forEach(name -> all.putIfAbsent(name, new ArrayList<>()));
            statement.functions.forEach(
                    one -> all.computeIfAbsent(one.function(), any -> new ArrayList<>()).add(one));
        }
        return all;
    }

    /** Returns the statements about functions by their keys, for a backup. */
    public Map<String, String> save() {
        Map<String, String> saved = new TreeMap<>();
        statements.forEach(
                (key, stored) -> {
                    Statement part = FORM.fromBytes(stored).ofFunctions();
                    if (part.hasFunctions()) {
                        saved.put(key, new String(FORM.toBytes(part), StandardCharsets.UTF_8));
                    }
                });
        return saved;
    }

    /** Throws unless a text is a statement of {@link #save} with this key. */
    public static void verify(String key, String saved) {
        Statement statement = FORM.fromBytes(saved.getBytes(StandardCharsets.UTF_8));
        statement.functions.forEach(one -> Version.parse("version", one.version()));
        if (statement.principalIn(key).isEmpty()) {
            throw new IllegalArgumentException(
                    "the functions of an application have the key of another");
        }
    }

    /**
     * Restores a {@linkplain #verify verified} statement, unless its application has made one
     * since. It blocks.
     */
    public void restore(String key, String saved) {
        byte[] value = saved.getBytes(StandardCharsets.UTF_8);
        if (hasRoom(key, value.length)) {
            registry.await(
                    registry.update(
                            KIND,
                            key,
                            present -> Optional.of(present.map(Definition::value).orElse(value))));
        }
    }

    public DeclaredOwners owners() {
        return owners;
    }

    public DeclaredTopics topics() {
        return topics;
    }

    public DeclaredReceivers receivers() {
        return receivers;
    }

    public StartFiles startFiles() {
        return startFiles;
    }

    /**
     * Notes the file with which this node starts.
     *
     * @param isImported whether the node need not wait for its import any more
     */
    public void startsWith(Set<String> definitions, BooleanSupplier isImported) {
        ofStartFile = Set.copyOf(definitions);
        imported = isImported;
    }

    /** Returns whether this node is not ready, because its file is still to be imported. */
    public boolean awaitsImport() {
        return !imported.getAsBoolean();
    }

    /** Returns the source of each declared definition, as the subject of a sentence. */
    public Map<String, String> sources() {
        Map<String, String> sources = new HashMap<>();
        for (byte[] stored : statements.values()) {
            Statement statement = FORM.fromBytes(stored);
            String source = "application '" + statement.application + "'";
            statement.definitions.forEach(name -> sources.put(name, source));
        }
        ofStartFile.forEach(name -> sources.put(name, "the file of mpreg.node.definitions"));
        return sources;
    }
}
