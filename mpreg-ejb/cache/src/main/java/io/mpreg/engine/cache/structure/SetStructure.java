package io.mpreg.engine.cache.structure;

import io.mpreg.api.cache.StructureType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A set stored as a JSON array in insertion order. */
final class SetStructure implements Structure {

    /** A member in its original form, which may be null. */
    private record Member(@Nullable Object value) {}

    @Override
    public Object state(@Nullable Object tree) {
        JsonKeyedMap<Member> members = new JsonKeyedMap<>();
        for (Object value : Structure.list(tree, StructureType.SET)) {
            if (members.get(value) == null) {
                members.put(value, new Member(value));
            }
        }
        return members;
    }

    @Override
    public Object tree(@Nullable Object state) {
        return values(members(state));
    }

    @Override
    public StructureOutcome apply(
            @Nullable Object state, String operation, StructureArguments arguments) {
        JsonKeyedMap<Member> members = members(state);
        return switch (operation) {
            case "add" -> add(members, arguments.value("value"));
            case "remove" -> {
                Member gone = members.remove(arguments.value("value"));
                yield gone == null
                        ? read(false, members)
                        : wrote(members, -JsonTrees.sizeOf(gone.value()));
            }
            case "contains" -> read(members.get(arguments.value("value")) != null, members);
            case "members" -> read(values(members), members);
            case "size" -> read((long) members.size(), members);
            case "clear" -> {
                long count = members.size();
                members.clear();
                yield StructureOutcome.cleared(count, members);
            }
            default ->
                    throw Structure.unknown(
                            StructureType.SET,
                            operation,
                            "add, remove, contains, members, size, clear");
        };
    }

    private static StructureOutcome add(JsonKeyedMap<Member> members, @Nullable Object value) {
        if (members.get(value) != null) {
            return read(false, members);
        }
        members.put(value, new Member(value));
        return wrote(members, JsonTrees.sizeOf(value));
    }

    private static StructureOutcome wrote(JsonKeyedMap<Member> members, int grown) {
        return new StructureOutcome(true, members.size(), true, members, grown);
    }

    private static StructureOutcome read(@Nullable Object result, JsonKeyedMap<Member> members) {
        return new StructureOutcome(result, members.size(), false, members, 0);
    }

    private static List<@Nullable Object> values(JsonKeyedMap<Member> members) {
        List<@Nullable Object> values = new ArrayList<>(members.size());
        members.all().forEach(member -> values.add(member.value()));
        return values;
    }

    @SuppressWarnings("unchecked") // made by state
    private static JsonKeyedMap<Member> members(@Nullable Object state) {
        return (JsonKeyedMap<Member>) Objects.requireNonNull(state);
    }
}
