package io.mpreg.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.LogLines;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.cache.CacheKey;
import io.mpreg.api.codec.mapping.GenericTypes;
import io.mpreg.api.codec.mapping.PayloadProblem;
import io.mpreg.api.codec.mapping.PlainRules;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ordinary types go round within each codec and between them, or are refused with a remedy. */
@SuppressWarnings({
    "try",
    "unused",
    "JavaUtilDate",
    "ArrayRecordComponent",
    "EffectivelyPrivate"
}) // Jsonb.close, and the types that applications have
class RoundTripTest {
    private static final ApplicationCodec JSONB =
            Codecs.standard(RoundTripTest.class.getClassLoader());
    private static final List<ValueCodec> CODECS = List.of(Codecs.plain(), JSONB);
    private static final Currency EUR = Currency.getInstance("EUR");
    private static final ZonedDateTime TIME =
            ZonedDateTime.parse("2026-03-01T10:00+01:00[Europe/Paris]");

    public sealed interface Payment {}

    public record Card(String number) implements Payment {}

    public record Cash() implements Payment {}

    public record Split(List<Payment> parts) implements Payment {}

    public sealed interface Bank extends Payment {
        record Debit(String iban) implements Bank {}

        record Credit(String iban) implements Bank {}
    }

    public record Credit(int days) implements Payment {}

    public enum Free implements Payment {
        GIFT {
            @Override
            public String toString() {
                return "a gift";
            }
        },
        OTHER
    }

    public enum Failed implements Payment {
        OTHER
    }

    public sealed interface Result<T> {}

    public record Ok<V>(V value) implements Result<V> {}

    public record Many<V>(V first) implements Result<List<V>> {}

    public static sealed class Animal {
        public int legs = 4;
    }

    public static final class Dog extends Animal {
        public String name;

        Dog() {}

        Dog(String name) {
            this.name = name;
        }
    }

    public record Line(String article, int count) {}

    public record Box<T>(T content) {}

    public record Page<T>(List<Box<T>> items, T[] rest) {}

    public record Nest<T>(T value, Nest<List<T>> next) {}

    public record Several(String name, int count) {
        public Several() {
            this("", 1);
        }

        public Several(String name) {
            this(name, 1);
        }
    }

    public record Tree<T>(T value, List<Tree<T>> children, Map<String, List<T>> groups) {}

    private record Hidden(int number) {}

    public record Flags(boolean isOpen, String issuer) {
        public int getLength() {
            return issuer.length();
        }
    }

    public record Reading(double value, float[] more) {}

    public record Tables(
            Map<Line, Line> lines, Map<UUID, Integer> ids, Map<LocalDate, Free> days) {}

    public record Basket(List<Line> lines) implements Iterable<Line> {
        @Override
        public java.util.Iterator<Line> iterator() {
            return lines.iterator();
        }
    }

    public static final class Immutable {
        private final String name;

        public Immutable(String name) {
            this.name = name;
        }

        public String getName() {
            return name;
        }
    }

    static final class Fluent {
        private final int cents;

        Fluent(int cents) {
            this.cents = cents;
        }

        public int cents() {
            return cents;
        }
    }

    public static class Entity {
        private long id;
        private final List<String> tags = new ArrayList<>();

        protected Entity() {}

        Entity(long id) {
            this.id = id;
            tags.add("a");
        }

        public long getId() {
            return id;
        }

        public List<String> getTags() {
            return tags;
        }
    }

    public static class Entity$HibernateProxy$1 extends Entity {
        @Override
        public long getId() {
            return 7;
        }

        public String getHibernateLazyInitializer() {
            return "session";
        }
    }

    public record Holder(Entity entity) {}

    public static class Lines extends ArrayList<Line> {
        private static final long serialVersionUID = 1;

        public Lines() {}

        Lines(Line line) {
            super(List.of(line));
        }
    }

    /** Each field is a declared type with a value. */
    static final class Samples {
        Payment card = new Card("1");
        Payment empty = new Cash();
        Payment constant = Free.GIFT;
        Payment sharedConstant = Failed.OTHER;
        Failed sharedAsEnum = Failed.OTHER;
        Payment nested =
                new Split(
                        List.of(
                                new Bank.Debit("x"),
                                new Bank.Credit("x"),
                                new Credit(3),
                                Free.OTHER));
        Bank inner = new Bank.Credit("x");
        Card asCase = new Card("1");
        Payment[] array = {new Cash(), null};
        Map<Payment, Payment> sealedKeys = Map.of(new Cash(), Free.GIFT);
        Result<Line> generic = new Ok<>(new Line("a", 1));
        Result<List<Line>> derived = new Many<>(new Line("a", 1));
        Animal base = new Animal();
        Animal subclass = new Dog("Rex");
        Box<Box<Line>> boxes = new Box<>(new Box<>(new Line("a", 1)));
        Page<Line> page =
                new Page<>(List.of(new Box<>(new Line("a", 1))), new Line[] {new Line("b", 2)});
        Nest<Integer> expanding = new Nest<>(1, new Nest<>(List.of(2), null));
        Page<Long> otherPage = new Page<>(List.of(new Box<>(1L)), new Long[] {2L});
        Tree<Line> tree = tree(new Line("a", 1));
        Tree<UUID> otherTree = tree(new UUID(1, 2));
        List<? extends Line> wildcard = List.of(new Line("a", 1));
        Several several = new Several("a", 2);
        Hidden hidden = new Hidden(1);
        Flags flags = new Flags(true, "x");
        Reading nan = new Reading(Double.NaN, new float[] {Float.NEGATIVE_INFINITY});
        Double infinite = Double.POSITIVE_INFINITY;
        Immutable immutable = new Immutable("a");
        Fluent fluent = new Fluent(3);
        Entity entity = new Entity(3);
        Lines lines = new Lines(new Line("a", 1));
        Basket basket = new Basket(List.of(new Line("a", 1)));
        Currency currency = EUR;
        Locale locale = Locale.forLanguageTag("sr-Latn-RS");
        Locale root = Locale.ROOT;
        Charset charset = StandardCharsets.UTF_8;
        Path path = Path.of("a", "b");
        File file = new File("a");
        URI uri = URI.create("urn:a");
        Pattern pattern = Pattern.compile("a(?i)b");
        Pattern flagged = Pattern.compile("(", Pattern.LITERAL);
        InetAddress address = InetAddress.getLoopbackAddress();
        BitSet bits = BitSet.valueOf(new long[] {5, 1});
        Character letter = 'x';
        char[] letters = {'a'};
        byte[] bytes = {-1};
        Ulid ulid = new Ulid(1, 2);
        AtomicInteger atomicInt = new AtomicInteger(1);
        AtomicLong atomicLong = new AtomicLong(1);
        AtomicBoolean atomicFlag = new AtomicBoolean(true);
        AtomicReference<Line> reference = new AtomicReference<>(new Line("a", 1));
        Year year = Year.of(987);
        YearMonth month = YearMonth.from(TIME);
        MonthDay day = MonthDay.from(TIME);
        DayOfWeek weekday = DayOfWeek.MONDAY;
        ZonedDateTime zoned = TIME;
        Instant instant = TIME.toInstant();
        LocalTime time = TIME.toLocalTime();
        LocalDateTime local = TIME.toLocalDateTime();
        OffsetDateTime offset = TIME.toOffsetDateTime();
        OffsetTime offsetTime = OffsetTime.from(TIME);
        ZoneId zone = TIME.getZone();
        ZoneOffset hours = TIME.getOffset();
        Period period = Period.ofDays(1);
        Date date = new Date(1234);
        TimeZone timeZone = TimeZone.getTimeZone("Europe/Paris");
        Calendar calendar = GregorianCalendar.from(TIME);
        java.sql.Date sqlDate = java.sql.Date.valueOf("2026-03-01");
        java.sql.Time sqlTime = java.sql.Time.valueOf("10:00:00");
        java.sql.Timestamp stamp = java.sql.Timestamp.from(TIME.toInstant());
        EnumSet<Month> enumSet = EnumSet.of(Month.MAY);
        EnumMap<Free, Integer> enumMap = new EnumMap<>(Map.of(Free.GIFT, 1));
        SortedSet<Year> sorted = new TreeSet<>(Set.of(Year.of(2026)));
        Deque<Integer> deque = new ArrayDeque<>(List.of(1));
        Iterable<Line> iterable = List.of(new Line("a", 1));
        Map<UUID, Integer> idKeys = Map.of(new UUID(1, 2), 1);
        Map<Long, Integer> numberKeys = Map.of(1L, 1);
        Map<Boolean, Integer> flagKeys = Map.of(true, 1);
        Map<Instant, Integer> timeKeys = Map.of(TIME.toInstant(), 1);
        Map<Date, Integer> dateKeys = Map.of(new Date(1234), 1);
        Map<Currency, Integer> currencyKeys = Map.of(EUR, 1);
        Map<Line, Integer> recordKeys = Map.of(new Line("a", 1), 1);
        Map<ZoneId, Integer> zoneKeys = Map.of(TIME.getZone(), 1);
        Tables tables =
                new Tables(
                        Map.of(new Line("a", 1), new Line("b", 2)),
                        idKeys,
                        Map.of(TIME.toLocalDate(), Free.GIFT));
        Map.Entry<String, Line> entry = Map.entry("a", new Line("a", 1));
        Optional<Payment> optional = Optional.of(new Cash());
        List<Optional<Year>> absent = List.of(Optional.empty());
    }

    private static <T> Tree<T> tree(T value) {
        return new Tree<>(
                value,
                List.of(new Tree<>(value, List.of(), Map.of())),
                Map.of("a", List.of(value)));
    }

    static Stream<String> samples() {
        return Arrays.stream(Samples.class.getDeclaredFields())
                .filter(field -> !field.isSynthetic())
                .map(Field::getName);
    }

    @AfterAll
    static void close() {
        JSONB.close();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void goesRoundAloneInAListAndAsAMember(String name) throws Exception {
        Field field = Samples.class.getDeclaredField(name);
        Object value = field.get(new Samples());
        Type list = GenericTypes.listOf(field.getGenericType());
        Type box =
                new ParameterizedType() {
                    @Override
                    public Type[] getActualTypeArguments() {
                        return new Type[] {field.getGenericType()};
                    }

                    @Override
                    public Type getRawType() {
                        return Box.class;
                    }

                    @Override
                    public Type getOwnerType() {
                        return RoundTripTest.class;
                    }
                };
        try (LogLines log = new LogLines("io.mpreg.api.codec");
                LogLines provider = new LogLines("org.eclipse.yasson")) {
            for (ValueCodec writer : CODECS) {
                for (ValueCodec reader : CODECS) {
                    String way = name + " from " + writer + " to " + reader;
                    assertSame(
                            way,
                            reader.decode(writer.encode(value), field.getGenericType()),
                            value);
                    assertSame(
                            way,
                            reader.<List<?>>decode(writer.encode(List.of(value)), list).get(0),
                            value);
                    assertSame(
                            way,
                            reader.<Box<?>>decode(writer.encode(new Box<>(value)), box).content(),
                            value);
                }
            }
            assertThat(log.with(""))
                    .as(name)
                    .allMatch(line -> name.equals("fluent") && line.contains("may be private"));
            assertThat(provider.with("")).as(name).hasSizeLessThan(name.equals("nan") ? 2 : 1);
        }
        assertThat(PayloadProblem.of(field.getGenericType(), new PlainRules())).isEmpty();
    }

    private static void assertSame(String way, Object back, Object sent) {
        if (sent instanceof Record && sent.equals(back)) {
            return;
        }
        if (sent instanceof Payment
                || sent instanceof Map
                || sent instanceof Map.Entry
                || sent instanceof Path) {
            assertThat(back).as(way).isEqualTo(sent);
            return;
        }
        assertThat(new Box<>(back))
                .as(way)
                .usingRecursiveComparison()
                .withEqualsForType(Double::equals, Double.class)
                .withEqualsForType(
                        (a, b) -> a.pattern().equals(b.pattern()) && a.flags() == b.flags(),
                        Pattern.class)
                .withEqualsForType((a, b) -> a.compareTo(b) == 0, Calendar.class)
                .isEqualTo(new Box<>(sent));
    }

    @Test
    void aLocalRecordGoesRound() {
        record Local(Locale locale) {}
        assertThat(JSONB.<Local>decode(JSONB.encode(new Local(Locale.UK)), Local.class))
                .isEqualTo(new Local(Locale.UK));
    }

    @Test
    void aCaseIsNamedOnlyWhereItsDeclaredTypeIsOpen() {
        record Both(Payment any, Card card, Payment free) {}
        for (ValueCodec codec : CODECS) {
            assertThat(
                            codec.encode(new Both(new Bank.Credit("x"), new Card("1"), Free.GIFT))
                                    .text())
                    .isEqualTo(
                            json("{'any':{'@type':'Bank.Credit','iban':'x'},'card':{'number':'1'},'free':'GIFT'}")
                                    .text());
        }
    }

    @Test
    void anUnknownOrAmbiguousCaseIsRefused() {
        for (ValueCodec codec : CODECS) {
            for (String text :
                    List.of(
                            "{'@type':'Coupon','number':'1'}",
                            "{'@type':'java.lang.Thread'}",
                            "{'iban':'x'}",
                            "'OTHER'",
                            "'NEW'",
                            "[]")) {
                assertRefused(
                        () -> codec.decode(json("{'parts':[" + text + "]}"), Split.class),
                        "parts[0]",
                        "Payment",
                        "Card, Cash");
            }
        }
    }

    @Test
    void messagesThatJsonbAloneWroteAreRead() throws Exception {
        try (Jsonb bare = JsonbBuilder.create()) {
            for (ValueCodec codec : CODECS) {
                for (Object value :
                        List.of(
                                EUR,
                                Locale.GERMANY,
                                Year.of(2026),
                                new Several("a", 2),
                                new Card("1"))) {
                    assertThat(
                                    codec.<Object>decode(
                                            Payload.json(bare.toJson(value)),
                                            value instanceof Card
                                                    ? Payment.class
                                                    : value.getClass()))
                            .isEqualTo(value);
                }
            }
        }
    }

    @Test
    void valuesThatJsonbAloneConvertsKeepTheirJson() throws Exception {
        Samples all = new Samples();
        try (Jsonb bare = JsonbBuilder.create()) {
            for (Object value :
                    List.of(
                            all.flags,
                            all.tables,
                            all.recordKeys,
                            all.ulid,
                            List.of(all.ulid),
                            Map.of(all.ulid, 1),
                            all.entity,
                            all.base,
                            all.time,
                            all.enumMap,
                            all.atomicLong,
                            all.atomicFlag,
                            all.reference,
                            all.page,
                            new Box<>(all.date),
                            new Box<>(null))) {
                assertThat(JSONB.encode(value).text()).isEqualTo(bare.toJson(value));
            }
        }
    }

    @Test
    void aCacheKeyNamesItsCaseOnlyIfAnotherHasTheSameComponents() {
        assertThat(CacheKey.text(new Card("1"))).isEqualTo("{\"number\":\"1\"}");
        assertThat(CacheKey.text(new Bank.Debit("x")))
                .isNotEqualTo(CacheKey.text(new Bank.Credit("x")));
        assertRefused(() -> CacheKey.text(new Entity(1)), "neither a JDK value nor a record");
    }

    @Test
    void aProxyIsWrittenAsItsEntity() {
        for (ValueCodec codec : CODECS) {
            assertThat(codec.encode(new Holder(new Entity$HibernateProxy$1())).text())
                    .isEqualTo(json("{'entity':{'id':7,'tags':[]}}").text());
        }
    }

    @Test
    void aPathIsOneArgumentOfACall() {
        Object call =
                new io.mpreg.wire.rpc.CallWriter(JSONB)
                        .of(
                                io.mpreg.api.rpc.RpcRequest.of(
                                        io.mpreg.api.rpc.Command.of("c", "f", Path.of("file"))));
        assertThat(Codecs.plain().encode(call).text()).contains("[\"file\"]");
    }

    public static class Account {
        private boolean admin;

        public boolean isAdmin() {
            return admin;
        }

        @jakarta.json.bind.annotation.JsonbTransient
        private void setAdmin(boolean admin) {
            this.admin = admin;
        }
    }

    @Test
    void aTransientSetterKeepsAFieldReadOnly() {
        assertThat(JSONB.encode(JSONB.decode(json("{'admin':true}"), Account.class)).text())
                .contains("false");
    }

    public static class Member {
        public String name;
        private boolean admin;

        public boolean isAdmin() {
            return admin;
        }
    }

    @Test
    void aReadOnlyPropertyOfABeanStaysReadOnlyWithAWarning() {
        for (ValueCodec codec : CODECS) {
            try (LogLines log = new LogLines("io.mpreg.api.codec")) {
                Member member = codec.decode(json("{'name':'a','admin':true}"), Member.class);
                assertThat(member.name).isEqualTo("a");
                assertThat(member.isAdmin()).isFalse();
                codec.encode(member);
                assertThat(log.with("Member.admin"))
                        .singleElement()
                        .asString()
                        .contains("add a public setter");
            }
        }
    }

    public static class Vehicle {
        public int wheels;
    }

    public static class Truck extends Vehicle {
        public int load;
    }

    public record Fleet(List<Vehicle> vehicles) {}

    @Test
    void aSubclassThatWouldBeReadAsItsSuperclassIsSentWithAWarning() {
        for (ValueCodec codec : CODECS) {
            try (LogLines log = new LogLines("io.mpreg.api.codec")) {
                codec.encode(new Fleet(List.of(new Vehicle())));
                assertThat(log.with("")).isEmpty();
                codec.encode(new Fleet(List.of(new Truck(), new Truck())));
                assertThat(log.with("Truck"))
                        .singleElement()
                        .asString()
                        .contains("Vehicle", "sealed");
            }
        }
    }

    public record Incident(Exception cause) {}

    @Test
    void anExceptionIsSentWithAWarning() {
        try (LogLines log = new LogLines("io.mpreg.api.codec")) {
            JSONB.encode(new Incident(new Exception("lost")));
            assertThat(log.with("Incident.cause"))
                    .singleElement()
                    .asString()
                    .contains("send its data");
        }
    }

    @Test
    void anAddressMustBeNumeric() {
        assertThat(JSONB.<InetAddress>decode(json("'::1'"), InetAddress.class).isLoopbackAddress())
                .isTrue();
        assertRefused(() -> JSONB.decode(json("'localhost'"), InetAddress.class), "numeric");
    }

    public static class Secretive {
        private int number;
    }

    public static class Parent {
        public List<Parent> children = new ArrayList<>();
    }

    public interface Open {}

    public record Known(int number) implements Open {}

    public record Report(List<Open> parts, Secretive extra) {}

    public static class View {
        private Open part = new Known(1);
        public int size;

        public Open getPart() {
            return part;
        }
    }

    @Test
    void aValueWithoutAJsonFormIsRefusedAtTheSend() {
        Parent parent = new Parent();
        parent.children.add(parent);
        for (ValueCodec codec : CODECS) {
            assertRefused(
                    () -> codec.encode(List.of(new Secretive())),
                    "[0]",
                    "Secretive",
                    "add getters");
            assertRefused(() -> codec.encode((Runnable) () -> {}), "lambda");
            assertRefused(() -> codec.encode(parent), "children[0]", "refers back", "transient");
            assertRefused(
                    () -> codec.encode(new ByteArrayInputStream(new byte[1])), "no JSON form");
            assertRefused(() -> codec.encode(Stream.of(1)), "no JSON form");
        }
    }

    @Test
    void aWriteOnlyValueIsSentWithOneWarning() {
        try (LogLines log = new LogLines("io.mpreg.api.codec")) {
            for (int i = 0; i < 2; i++) {
                assertThat(JSONB.encode(new Report(List.of(new Known(1)), new Secretive())).text())
                        .isEqualTo(json("{'extra':{},'parts':[{'number':1}]}").text());
            }
            assertThat(log.with("Report.parts[]"))
                    .singleElement()
                    .asString()
                    .contains("MPREG-2002", "make it sealed");
            assertThat(log.with("Report.extra")).hasSize(1);
        }
        assertThat(JSONB.<Report>decode(json("{'parts':[]}"), Report.class).parts()).isEmpty();
        assertRefused(
                () -> JSONB.decode(json("{'parts':[{}]}"), Report.class),
                "parts[0]",
                "make it sealed");
        assertThat(JSONB.<View>decode(json("{'part':{},'size':2}"), View.class).size).isEqualTo(2);
    }

    @Test
    void thePlainCodecRetainsNoClassLoader() throws Exception {
        WeakReference<ClassLoader> loader = convertInOwnLoader();
        for (int i = 0; i < 10 && loader.get() != null; i++) {
            System.gc();
        }
        assertThat(loader.get()).isNull();
    }

    private static WeakReference<ClassLoader> convertInOwnLoader() throws Exception {
        URL[] classes = {Dog.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader loader = new URLClassLoader(classes, null)) {
            Object dog =
                    Codecs.plain()
                            .decode(
                                    json("{'@type':'Dog'}"),
                                    loader.loadClass(Animal.class.getName()));
            assertThat(Codecs.plain().encode(dog).text()).contains("Dog");
            return new WeakReference<>(loader);
        }
    }

    static Payload json(String text) {
        return Payload.json(text.replace('\'', '"'));
    }

    static void assertRefused(Runnable conversion, String... named) {
        assertThatThrownBy(conversion::run)
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CONVERSION))
                .hasMessageContainingAll(named);
    }
}
