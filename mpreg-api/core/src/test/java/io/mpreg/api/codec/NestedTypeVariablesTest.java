package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers are range-checked behind any nesting of type variables. */
class NestedTypeVariablesTest {
    /** A generic value. */
    public static class Box<V> {
        public V value;
    }

    /** Passes its variable on inside other types. */
    public static class Page<T> {
        public Box<List<T>> list;
        public Box<Map<String, T>> map;
    }

    /** Passes its variable on to its superclass. */
    public static class Rows<T> extends Box<List<T>> {}

    /** Uses one generic type with different arguments. */
    public static class Book {
        public Page<Long> longs;
        public Page<Integer> ints;
        public Rows<Integer> rows;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'ints':{'list':{'value':[N]}}}",
                "{'ints':{'map':{'value':{'a':N}}}}",
                "{'rows':{'value':[N]}}",
                "{'longs':{'list':{'value':[3000000000]}},'ints':{'list':{'value':[N]}}}"
            })
    void aNumberThatDoesNotFitIsRefused(String json) {
        try (ApplicationCodec codec = Codecs.standard(getClass().getClassLoader())) {
            assertThatThrownBy(() -> read(codec, json, "3000000000"))
                    .isInstanceOfSatisfying(
                            MpregException.class,
                            e -> assertThat(e.code().id()).isEqualTo("MPREG-2002"));
            assertThat(read(codec, json, "3")).isNotNull();
        }
    }

    private static Book read(ValueCodec codec, String json, String number) {
        return codec.decode(Payload.json(json.replace('\'', '"').replace("N", number)), Book.class);
    }
}
