package io.mpreg.api.codec.mapping;

import io.mpreg.api.ErrorCode;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The choices in which codecs differ: names, visibility, order and conversions.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public abstract class MappingRules {

    private static final System.Logger LOG = System.getLogger(MappingRules.class.getName());
    static final String SENT = "a value is sent that cannot be read back";

    /** Texts, so that no class is retained. The application's classes bound their number. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    /** Returns the cached model of a class. */
    public abstract ClassModel model(Class<?> type);

    /** Returns the conversion that replaces the default mapping of a type, if there is one. */
    public abstract @Nullable Converter converter(Type type, boolean writing);

    /** Returns the conversion of a member: its own, or else that of its type. */
    public final @Nullable Converter converter(
            Type type, Converter.Lookup member, boolean writing) {
        Converter own = member.of(type);
        return own != null ? own : converter(type, writing);
    }

    /** Returns the appearance of a property, or null if it is left out. */
    protected abstract Property.@Nullable Style style(
            Class<?> owner, String name, List<AnnotatedElement> annotated, boolean writing);

    /** Sorts the written properties of a class, and removes unwanted ones. */
    protected abstract void arrange(Class<?> type, List<Property> written);

    /** Returns why these rules cannot map a class at all, with the remedy, or null. */
    protected @Nullable String refusal(ClassModel model, boolean writing) {
        return null;
    }

    /** Returns the member through which a property is accessed, or null if it is hidden. */
    protected @Nullable Member visible(
            Class<?> owner, @Nullable Method method, @Nullable Field field) {
        Member member = method != null ? method : field;
        return member != null && Modifier.isPublic(member.getModifiers()) ? member : null;
    }

    /** Returns whether members that are not visible may be used where data would be lost. */
    protected boolean infersAccess(Class<?> type) {
        return true;
    }

    /**
     * Refuses a map that has to be written as a list of entries because of this key, if unwanted.
     */
    void checkEntryList(Object key) {}

    /** Returns the tree of an empty map with a declared type of keys. */
    protected Object emptyMap(Class<?> key) {
        return Map.of();
    }

    /** Returns the value of a member of the type {@code Object}. */
    protected Object untyped(Object tree) {
        return tree;
    }

    /** Returns the creator that an annotation selects, if any. */
    protected @Nullable Executable creator(Class<?> type) {
        return null;
    }

    protected String parameterName(Executable creator, int index) {
        return creator.getParameters()[index].getName();
    }

    protected Subtypes subtypes(Class<?> type) {
        return Subtypes.ofSealed(type);
    }

    /** Validates the fields of a JSON object, and returns them for lookup by property name. */
    protected Map<?, ?> fields(ClassModel model, Map<?, ?> object) {
        return object;
    }

    /** Warns once if values of a class can be sent but not read back. */
    public void sent(ClassModel model) {
        Class<?> type = model.type();
        if ((model.kind() == TypeKind.OBJECT || model.kind() == TypeKind.FOREIGN)
                && isNew(type.getName())) {
            PayloadProblem.of(type, this).forEach(problem -> warn(SENT, problem.text()));
            Disclosures.of(type, this)
                    .forEach(text -> warn("a member is sent that may be private", text));
        }
    }

    /** Warns once if a member holds a subclass with properties that its declared class drops. */
    public void sentAs(ClassModel model, Type declared) {
        if (model.kind() != TypeKind.OBJECT
                || !model.subtypes().tags().isEmpty()
                || declared instanceof TypeVariable) {
            return;
        }
        Class<?> above = GenericTypes.raw(declared);
        if (above != model.type()
                && above != Object.class
                && !Modifier.isAbstract(above.getModifiers())
                && model(above).written().size() < model.written().size()
                && converter(above, false) == null) {
            warn(
                    SENT,
                    model.type().getName()
                            + " is read as the declared "
                            + above.getName()
                            + ", without its own properties; make that class sealed, or add @JsonbTypeInfo");
        }
    }

    /** Warns once if a collection or map has something that its JSON lacks. */
    public final void sentItems(Object container, ClassModel model, Type declared) {
        Class<?> read = GenericTypes.raw(declared);
        if (read == Object.class || read == model.type()) {
            ContainerMembers.loss(model).ifPresent(loss -> warn(SENT, loss));
        }
        Comparator<?> order = Differences.comparator(container);
        boolean sorted =
                SortedSet.class.isAssignableFrom(read) || SortedMap.class.isAssignableFrom(read);
        if (order != null
                && !order.equals(Comparator.naturalOrder())
                && (sorted || read == Object.class)) {
            warn(
                    SENT,
                    (sorted ? declared : model.type()).getTypeName()
                            + " is sent without its comparator; a receiver keeps its order only in a Set or a Map that is not sorted");
        }
    }

    /** Warns once for a type of map that has a null key. */
    public final void sentNullKey(Type declared) {
        warn(
                SENT,
                (declared == Object.class ? "a map" : declared.getTypeName())
                        + " has a null key, which arrives as the text 'null'; remove that entry, or give it a key");
    }

    private boolean isNew(String subject) {
        return !reported.contains(subject) && reported.add(subject);
    }

    /** Logs a problem that does not stop the application, unless it was logged before. */
    public final void warn(String occasion, String problem) {
        if (isNew(problem)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: {1}: {2}",
                    ErrorCode.CONVERSION.id(),
                    occasion,
                    problem);
        }
    }
}
