package io.mpreg.api.codec.mapping;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mapping of one class: its kind and, for an object, its properties and its creator.
 *
 * <p>Properties follow the rules of JSON-B, with additions where those rules lose data: a class
 * without getters may have accessors like a record's, a constructor is matched by the names of its
 * parameters, and the fields of a class without setters are set directly.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ClassModel {

    private static final List<Class<?>> CONTAINERS =
            List.of(
                    ArrayList.class,
                    LinkedHashSet.class,
                    TreeSet.class,
                    ArrayDeque.class,
                    LinkedBlockingDeque.class,
                    LinkedHashMap.class,
                    TreeMap.class,
                    ConcurrentHashMap.class,
                    ConcurrentSkipListMap.class);

    private final Class<?> type;
    private final TypeKind kind;
    private final @Nullable ScalarForm scalar;
    private final List<Property> written = new ArrayList<>();
    private final List<Property> parameters = new ArrayList<>();
    private final List<Property> setters = new ArrayList<>();
    private final List<Property> readOnly = new ArrayList<>();
    private final @Nullable Executable creator;
    private final boolean stateful;
    private final Subtypes subtypes;
    private volatile @Nullable Set<String> initialized;
    private volatile @Nullable List<Property> clearable;

    /** Inspects a class. {@link MappingRules#model} keeps the result. */
    public ClassModel(Class<?> inspected, MappingRules rules) {
        type = declared(inspected);
        kind = TypeKind.of(type);
        scalar = ScalarForm.of(type);
        subtypes = rules.subtypes(type);
        boolean object = kind == TypeKind.OBJECT || kind == TypeKind.FOREIGN || type.isRecord();
        Map<String, Accessors> members =
                object && !type.isInterface() ? Accessors.of(type) : Map.of();
        stateful =
                type.isSynthetic()
                        || members.values().stream()
                                .anyMatch(
                                        member ->
                                                member.field() != null
                                                        && style(member, true, rules) != null);
        members.values().forEach(member -> addGetter(member, rules));
        if (written.isEmpty() && kind == TypeKind.OBJECT && rules.infersAccess(type)) {
            members.values()
                    .forEach(
                            member ->
                                    add(
                                            written,
                                            member.name,
                                            member.fluentGetter(),
                                            style(member, true, rules),
                                            true));
        }
        creator = object ? findCreator(members, rules) : container();
        if (creator != null) {
            creator.trySetAccessible();
            addParameters(creator, members, rules);
        }
        if (!type.isRecord()) {
            members.values().forEach(member -> addSetter(member, rules));
        }
        // Among settable properties, a missing setter may be what keeps a sender from setting a
        // field.
        if (!setters.stream().allMatch(Property::inferred)) {
            setters.stream().filter(Property::inferred).forEach(readOnly::add);
            setters.removeAll(readOnly);
            readOnly.removeIf(property -> addFiller(property, members));
        }
        rules.arrange(type, written);
    }

    /** Returns the class behind a generated proxy or the body of an enum constant. */
    private static Class<?> declared(Class<?> type) {
        Class<?> above = type.getSuperclass();
        boolean proxy = type.getName().contains("$HibernateProxy") || type.getName().contains("$$");
        return above != null && (above.isEnum() || (proxy && !GenericTypes.isJdk(above)))
                ? declared(above)
                : type;
    }

    private static Property.@Nullable Style style(
            Accessors member, boolean writing, MappingRules rules) {
        return rules.style(member.owner, member.name, member.annotated(writing), writing);
    }

    private void addGetter(Accessors member, MappingRules rules) {
        add(
                written,
                member.name,
                rules.visible(member.owner, member.getter(), member.field()),
                style(member, true, rules),
                false);
    }

    private void addSetter(Accessors member, MappingRules rules) {
        Property.Style style = style(member, false, rules);
        if (style == null
                || parameters.stream().anyMatch(taken -> taken.name().equals(style.name()))) {
            return;
        }
        Field named = member.field();
        Field field = member.storage();
        Member visible = rules.visible(member.owner, member.setter(), named);
        if (visible != null && (named == null || !Modifier.isFinal(named.getModifiers()))) {
            add(setters, member.name, visible, style, false);
        } else if (field != null
                && isWritten(member.name, field.getType())
                && rules.infersAccess(type)
                && rules.creator(type) == null
                && !named(parameters, member.name)
                && field.trySetAccessible()) {
            add(setters, member.name, field, inferredStyle(member, rules), true);
        }
    }

    /* Without a setter, the annotations of the getter describe both directions. */
    private static Property.@Nullable Style inferredStyle(Accessors member, MappingRules rules) {
        return rules.style(member.owner, member.name, member.annotated(true), false);
    }

    private void add(
            List<Property> to,
            String name,
            @Nullable Member member,
            Property.@Nullable Style style,
            boolean inferred) {
        if (member == null || style == null) {
            return;
        }
        ((AccessibleObject) member).trySetAccessible();
        Type declared =
                member instanceof Method method
                        ? (method.getParameterCount() == 0
                                ? method.getGenericReturnType()
                                : method.getGenericParameterTypes()[0])
                        : ((Field) member).getGenericType();
        Type owner = GenericTypes.supertype(type, member.getDeclaringClass());
        to.add(
                new Property(
                        name,
                        GenericTypes.resolve(GenericTypes.canonical(declared), owner),
                        member,
                        style,
                        inferred));
    }

    private boolean isWritten(String name, Class<?> as) {
        return written.stream()
                .anyMatch(
                        property ->
                                property.javaName().equals(name)
                                        && as.isAssignableFrom(GenericTypes.raw(property.type())));
    }

    private static boolean named(List<Property> properties, String javaName) {
        return properties.stream().anyMatch(property -> property.javaName().equals(javaName));
    }

    private @Nullable Executable findCreator(Map<String, Accessors> members, MappingRules rules) {
        Executable chosen = rules.creator(type);
        if (chosen != null || isAbstract()) {
            return chosen;
        }
        List<Constructor<?>> all =
                Arrays.stream(type.getDeclaredConstructors())
                        .filter(Constructor::trySetAccessible)
                        .sorted(Comparator.comparing(Constructor::toString))
                        .toList();
        if (type.isRecord()) {
            return all.stream().filter(this::isCanonical).findFirst().orElse(null);
        }
        return all.stream()
                .filter(one -> one.getParameterCount() == 0)
                .findFirst()
                .or(
                        () ->
                                all.stream()
                                        .filter(one -> takesProperties(one, members))
                                        .max(
                                                Comparator.comparingInt(
                                                        Constructor::getParameterCount)))
                .orElse(null);
    }

    private boolean isCanonical(Executable candidate) {
        return type.isRecord()
                && candidate instanceof Constructor
                && Arrays.equals(
                        candidate.getParameterTypes(),
                        Arrays.stream(type.getRecordComponents())
                                .map(RecordComponent::getType)
                                .toArray());
    }

    private boolean takesProperties(Constructor<?> candidate, Map<String, Accessors> members) {
        return Arrays.stream(candidate.getParameters())
                .allMatch(
                        parameter ->
                                isWritten(
                                        Accessors.propertyOf(parameter.getName(), members),
                                        parameter.getType()));
    }

    private @Nullable Executable container() {
        if (kind != TypeKind.COLLECTION && kind != TypeKind.MAP) {
            return null;
        }
        // The subclasses of these two keep the order of the message.
        boolean open = isAbstract() || type == HashMap.class || type == HashSet.class;
        return (open ? CONTAINERS.stream().filter(type::isAssignableFrom) : Stream.of(type))
                .<Executable>flatMap(
                        candidate -> Arrays.stream(candidate.getDeclaredConstructors()))
                .filter(one -> one.getParameterCount() == 0 && one.trySetAccessible())
                .findFirst()
                .orElse(null);
    }

    private void addParameters(
            Executable from, Map<String, Accessors> members, MappingRules rules) {
        Parameter[] all = from.getParameters();
        boolean chosen = rules.creator(type) != null;
        RecordComponent[] components = isCanonical(from) ? type.getRecordComponents() : null;
        for (int i = 0; i < all.length; i++) {
            String given =
                    components == null ? rules.parameterName(from, i) : components[i].getName();
            String name =
                    !chosen || namesFields(from) ? Accessors.propertyOf(given, members) : given;
            Type declared =
                    components == null
                            ? all[i].getParameterizedType()
                            : components[i].getGenericType();
            List<AnnotatedElement> annotated = new ArrayList<>(List.of(all[i]));
            Property.Style own = Objects.requireNonNull(rules.style(type, name, annotated, false));
            Accessors member = members.getOrDefault(own.name(), members.get(name));
            if (member != null) {
                annotated.addAll(member.annotated(!chosen));
            }
            Property.Style merged =
                    Objects.requireNonNullElse(rules.style(type, name, annotated, false), own);
            Property.Style style =
                    chosen
                            ? new Property.Style(own.name(), own.nulls(), merged.converters())
                            : merged;
            // An agent or a debugger that redefines a record can strip the names that Yasson needs.
            boolean inferred =
                    !name.equals(given)
                            || (components != null && !chosen && !all[i].isNamePresent())
                            || (!chosen
                                    && (components == null || !own.name().equals(style.name())));
            parameters.add(
                    new Property(name, GenericTypes.canonical(declared), from, style, inferred));
        }
    }

    /* Lombok lists the names of the fields there, not those of the properties. */
    private static boolean namesFields(Executable creator) {
        return Arrays.stream(creator.getAnnotations())
                .anyMatch(
                        one ->
                                one.annotationType()
                                        .getName()
                                        .equals("java.beans.ConstructorProperties"));
    }

    /**
     * Lets a collection or map without a setter be filled through its getter, as in JAXB's classes.
     */
    private boolean addFiller(Property property, Map<String, Accessors> members) {
        Class<?> raw = GenericTypes.raw(property.type());
        Method getter = Objects.requireNonNull(members.get(property.javaName())).getter();
        return getter != null
                && (Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw))
                && setters.add(
                        new Property(
                                property.javaName(),
                                property.type(),
                                getter,
                                property.style(),
                                true));
    }

    /** Returns the mapped class, which for a proxy is its superclass. */
    public Class<?> type() {
        return type;
    }

    public TypeKind kind() {
        return kind;
    }

    ScalarForm scalar() {
        return Objects.requireNonNull(scalar);
    }

    public Subtypes subtypes() {
        return subtypes;
    }

    /** Returns the properties that are written, in their order. */
    public List<Property> written() {
        return written;
    }

    /** Returns the parameters of the creator. */
    public List<Property> parameters() {
        return parameters;
    }

    List<Property> setters() {
        return setters;
    }

    /** Returns the fields that are written but not read, for lack of a setter. */
    List<Property> readOnly() {
        return readOnly;
    }

    /** Returns the properties that are read. */
    public List<Property> read() {
        return Stream.concat(parameters.stream(), setters.stream()).toList();
    }

    /** Returns the constructor or factory method, or null if no instance can be made. */
    public @Nullable Executable creator() {
        return creator;
    }

    boolean isAbstract() {
        return Modifier.isAbstract(type.getModifiers());
    }

    boolean isStateful() {
        return stateful;
    }

    /**
     * Returns whether a receiver would keep another value if an empty property were left out. The
     * first call creates an instance.
     *
     * @since 0.5
     */
    public boolean hasInitialValue(Property written) {
        Set<String> names = initialized;
        if (names == null) {
            names = InitialValues.of(this);
            initialized = names;
        }
        return names.contains(written.javaName());
    }

    /**
     * Returns the properties that may have an {@linkplain #hasInitialValue initial value}.
     *
     * @since 0.6
     */
    public List<Property> clearable() {
        List<Property> known = clearable;
        if (known == null) {
            known = InitialValues.candidates(this);
            clearable = known;
        }
        return known;
    }

    /**
     * Returns whether this value of a property must be written as null, instead of being left out.
     *
     * @since 0.5
     */
    public boolean needsNull(Property written, @Nullable Object value) {
        // The constructor may have side effects, so it runs only for a value that depends on it.
        return InitialValues.isNothing(written, value)
                && (initialized != null || clearable().contains(written))
                && hasInitialValue(written);
    }

    /** Returns whether instances have content, of which nothing would be written. */
    public boolean isOpaque() {
        return stateful && written.isEmpty();
    }

    /** Returns whether a field of a JSON object belongs to this class. */
    public boolean knows(Object field) {
        return Stream.of(written, parameters, setters)
                .flatMap(List::stream)
                .anyMatch(property -> property.name().equals(field));
    }
}
