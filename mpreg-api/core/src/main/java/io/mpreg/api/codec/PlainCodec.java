package io.mpreg.api.codec;

import io.mpreg.api.codec.mapping.ForeignObjects;
import io.mpreg.api.codec.mapping.KeyRules;
import io.mpreg.api.codec.mapping.MappingRules;
import io.mpreg.api.codec.mapping.PlainRules;
import io.mpreg.api.codec.mapping.Subtypes;
import io.mpreg.api.codec.mapping.TreeReader;
import io.mpreg.api.codec.mapping.TreeWriter;
import io.mpreg.api.codec.mapping.WrittenFields;
import io.mpreg.wire.json.Json;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The codec that needs only the JDK. */
final class PlainCodec extends JsonCodec {

    static final PlainCodec INSTANCE = new PlainCodec(new PlainRules());
    static final PlainCodec KEYS = new PlainCodec(new KeyRules());

    /** The codec of an edition in which an {@code Iterable} keeps its further members. */
    static final PlainCodec STRICT =
            new PlainCodec(
                    new PlainRules() {
                        @Override
                        protected boolean keepsMembers(Class<?> iterable) {
                            return true;
                        }
                    });

    private static final MappingRules UNTAGGED =
            new PlainRules() {
                @Override
                protected Subtypes subtypes(Class<?> type) {
                    return Subtypes.NONE;
                }
            };

    private final MappingRules rules;
    private final TreeReader reader;
    private final ForeignObjects foreign;

    private PlainCodec(MappingRules rules) {
        this.rules = rules;
        this.reader = new TreeReader(rules);
        this.foreign = new ForeignObjects(rules);
    }

    @Override
    public Optional<List<WrittenField>> fields(Class<?> type) {
        return WrittenFields.of(type, rules);
    }

    @Override
    protected byte[] write(Object value) {
        return Json.write(TreeWriter.write(value, rules));
    }

    @Override
    protected byte[] writeCompatibly(Object value) {
        return Json.write(TreeWriter.write(value, UNTAGGED));
    }

    @Override
    protected @Nullable Object read(byte[] utf8, Type type) {
        Object value = reader.read(tree(utf8, type), type);
        foreign.check(utf8, type);
        return value;
    }

    @Override
    public String toString() {
        return "plain codec (no JSON-B)";
    }
}
