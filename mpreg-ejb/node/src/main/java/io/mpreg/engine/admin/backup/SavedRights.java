package io.mpreg.engine.admin.backup;

import io.mpreg.engine.access.AccessEntry;
import io.mpreg.engine.access.AccessRules;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.declaration.Declarations;
import io.mpreg.engine.definitions.NodeDefinitions;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.wire.form.Form;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The part of a backup that keeps a restore from widening rights, and that a definitions file
 * lacks. Its components are a stored format.
 *
 * @param restrictions the blocks and limits of users
 * @param schedules the schedules with their authors and pauses, in Base64
 * @param applications the statements that make applications the owners of their functions
 */
record SavedRights(
        List<AccessEntry> restrictions, List<String> schedules, Map<String, String> applications) {

    static final SavedRights NONE = new SavedRights(List.of(), List.of(), Map.of());
    static final Form<SavedRights> FORM =
            Form.builder(SavedRights.class).omitPreset("applications").build();

    SavedRights {
        applications.forEach(Declarations::verify);
    }

    /** Reads what a caller may see, and reports the rest. */
    static SavedRights read(Inquiry in, Consumer<String> leftOut) {
        List<AccessEntry> restrictions =
                in.node().access().restrictions(in.node().gate().permissions(Caller.NODE));
        if (!restrictions.isEmpty() && !in.permissions().allows(Action.MONITOR, AccessRules.LIST)) {
            leftOut.accept("the blocks and limits of users, which this user may not see");
            restrictions = List.of();
        }
        return new SavedRights(
                restrictions,
                in.client().schedules().save().stream()
                        .map(Base64.getEncoder()::encodeToString)
                        .toList(),
                in.permissions().settings().secured() && in.permissions().overseesAllCalls()
                        ? in.node().declarations().save()
                        : Map.of());
    }

    /** Returns the notes for the plan of a restore, or refuses its caller. */
    List<String> plan(Inquiry in) {
        if (!restrictions.isEmpty()) {
            in.permissions().authorize(Action.TRANSPORT, Permissions.CHANGE);
        }
        return restrictions.stream()
                .map(
                        entry ->
                                "the "
                                        + (entry.kind() == AccessEntry.Kind.BLOCK
                                                ? "block"
                                                : "limit")
                                        + " of user '"
                                        + entry.name()
                                        + (isOwn(in, entry)
                                                ? "' is left out, because that user restores"
                                                : "' is restored"))
                .toList();
    }

    private static boolean isOwn(Inquiry in, AccessEntry entry) {
        return entry.name().equalsIgnoreCase(in.caller().principal());
    }

    /** Restores the blocks, the limits and the owners of functions. */
    void restrictUsers(Inquiry in) {
        applications.forEach(in.node().declarations()::restore);
        AccessRules access = in.node().access();
        for (AccessEntry entry : restrictions.stream().filter(one -> !isOwn(in, one)).toList()) {
            if (entry.kind() == AccessEntry.Kind.BLOCK) {
                access.block(in.permissions(), entry.name(), entry.text());
            } else {
                access.limit(in.permissions(), entry.name(), entry.perSecond(), entry.text());
            }
        }
    }

    /**
     * Applies the definitions. The schedules get their authors, and come behind the rules that may
     * stop them.
     */
    void define(Inquiry in, DefinitionsFile file) {
        NodeDefinitions definitions = new NodeDefinitions(in.node(), in.caller());
        if (schedules.isEmpty()) {
            definitions.apply(file);
            return;
        }
        definitions.apply(file.only(EnumSet.complementOf(EnumSet.of(Section.SCHEDULES))));
        schedules.stream()
                .map(Base64.getDecoder()::decode)
                .forEach(in.client().schedules()::restore);
    }
}
