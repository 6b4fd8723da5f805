package io.mpreg.engine.cache.structure;

import io.mpreg.api.cache.StructureType;
import io.mpreg.wire.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set stored as a JSON array of {@code {"member", "score"}}, ordered by ascending score
 * and then by the member's text.
 */
final class SortedSetStructure implements Structure {

    /**
     * A member with its score.
     *
     * @param text the sort key among equal scores
     * @param tree the JSON form
     */
    private record Ranked(String text, Number score, Map<?, ?> tree) {

        static Ranked of(@Nullable Object tree) {
            if (tree instanceof Map<?, ?> fields
                    && fields.containsKey("member")
                    && fields.get("score") instanceof Number score) {
                Object member = fields.get("member");
                return new Ranked(
                        member instanceof String text
                                ? text
                                : new String(Json.write(member), StandardCharsets.UTF_8),
                        score,
                        fields);
            }
            throw Structure.wrongType(StructureType.SORTED_SET);
        }

        int compare(Ranked other) {
            int byScore = JsonTrees.compare(score, other.score);
            return byScore != 0 ? byScore : text.compareTo(other.text);
        }
    }

    /** The members in sorted order, and indexed by value. */
    private record Ranks(List<Ranked> order, JsonKeyedMap<Ranked> members) {

        /** Returns the first position whose member does not sort before this one. */
        int place(Ranked ranked) {
            int low = 0;
            int high = order.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (order.get(middle).compare(ranked) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        /** Returns the position of a member. */
        @SuppressWarnings("ReferenceEquality") // looks for this very instance
        int find(Ranked ranked) {
            int at = place(ranked);
            while (order.get(at) != ranked) {
                at++;
            }
            return at;
        }
    }

    @Override
    public Object state(@Nullable Object tree) {
        Ranks ranks = new Ranks(new ArrayList<>(), new JsonKeyedMap<>());
        for (Object item : Structure.list(tree, StructureType.SORTED_SET)) {
            Ranked ranked = Ranked.of(item);
            Object member = ranked.tree().get("member");
            if (ranks.members().get(member) == null) {
                ranks.members().put(member, ranked);
                ranks.order().add(ranked);
            }
        }
        ranks.order().sort(Ranked::compare);
        return ranks;
    }

    @Override
    public Object tree(@Nullable Object state) {
        return trees(((Ranks) Objects.requireNonNull(state)).order());
    }

    private static List<Object> trees(List<Ranked> order) {
        List<Object> trees = new ArrayList<>(order.size());
        order.forEach(ranked -> trees.add(ranked.tree()));
        return trees;
    }

    @Override
    public StructureOutcome apply(
            @Nullable Object state, String operation, StructureArguments arguments) {
        Ranks ranks = (Ranks) Objects.requireNonNull(state);
        return switch (operation) {
            case "add" -> add(ranks, arguments);
            case "remove" -> {
                Object wanted = arguments.valueOf("member");
                Ranked gone = ranks.members().get(wanted);
                if (gone == null) {
                    yield read(false, ranks);
                }
                ranks.order().remove(ranks.find(gone));
                ranks.members().remove(wanted);
                yield wrote(true, ranks, -JsonTrees.sizeOf(gone.tree()));
            }
            case "score" -> {
                Ranked scored = ranks.members().get(arguments.valueOf("member"));
                yield read(scored == null ? null : scored.score(), ranks);
            }
            case "rank" -> {
                Ranked placed = ranks.members().get(arguments.valueOf("member"));
                yield read(placed == null ? null : (long) ranks.find(placed), ranks);
            }
            case "range" -> read(trees(Structure.slice(ranks.order(), arguments)), ranks);
            case "size" -> read((long) ranks.order().size(), ranks);
            case "clear" -> {
                long count = ranks.order().size();
                ranks.order().clear();
                ranks.members().clear();
                yield StructureOutcome.cleared(count, ranks);
            }
            default ->
                    throw Structure.unknown(
                            StructureType.SORTED_SET,
                            operation,
                            "add, remove, score, rank, range, size, clear");
        };
    }

    private static StructureOutcome add(Ranks ranks, StructureArguments arguments) {
        Map<String, @Nullable Object> tree = new LinkedHashMap<>();
        Object member = arguments.valueOf("member");
        tree.put("member", member);
        tree.put("score", arguments.number("score"));
        Ranked ranked = Ranked.of(tree);
        int grown = JsonTrees.sizeOf(tree);
        Ranked old = ranks.members().get(member);
        if (old != null) {
            ranks.order().remove(ranks.find(old));
            grown -= JsonTrees.sizeOf(old.tree());
        }
        ranks.members().put(member, ranked);
        ranks.order().add(ranks.place(ranked), ranked);
        return wrote(old == null, ranks, grown);
    }

    private static StructureOutcome read(@Nullable Object result, Ranks ranks) {
        return new StructureOutcome(result, ranks.order().size(), false, ranks, 0);
    }

    private static StructureOutcome wrote(@Nullable Object result, Ranks ranks, int grown) {
        return new StructureOutcome(result, ranks.order().size(), true, ranks, grown);
    }
}
