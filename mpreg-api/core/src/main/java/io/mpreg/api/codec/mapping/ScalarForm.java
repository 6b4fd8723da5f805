package io.mpreg.api.codec.mapping;

import io.mpreg.api.Ulid;
import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.json.Scalars;
import java.io.File;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Base64;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a value type such as a date or a currency. Both codecs use this table.
 *
 * @param type the class, which stands for its subclasses too
 * @param write converts a value to a tree
 * @param read converts a tree to a value
 */
record ScalarForm(Class<?> type, Converter.Step<Object> write, Converter.Step<Object> read) {

    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");

    /** A subclass precedes its superclass. */
    @SuppressWarnings("JdkObsolete") // applications choose their types
    private static final List<ScalarForm> TABLE =
            List.of(
                    text(String.class, text -> text),
                    text(StringBuilder.class, StringBuilder::new),
                    text(StringBuffer.class, StringBuffer::new),
                    text(
                            Instant.class,
                            text ->
                                    text.endsWith("]")
                                            ? zoned(text).toInstant()
                                            : Instant.parse(text)),
                    text(LocalDate.class, LocalDate::parse),
                    text(LocalTime.class, LocalTime::parse),
                    text(LocalDateTime.class, LocalDateTime::parse),
                    text(OffsetDateTime.class, OffsetDateTime::parse),
                    text(OffsetTime.class, OffsetTime::parse),
                    text(ZonedDateTime.class, ZonedDateTime::parse),
                    text(Year.class, text -> Year.of(Integer.parseInt(text))).orField("value"),
                    text(YearMonth.class, YearMonth::parse),
                    text(MonthDay.class, MonthDay::parse),
                    text(Duration.class, Duration::parse),
                    text(Period.class, Period::parse),
                    text(ZoneOffset.class, ZoneOffset::of),
                    text(ZoneId.class, ZoneId::of),
                    text(
                            TimeZone.class,
                            TimeZone::getID,
                            text -> TimeZone.getTimeZone(ZoneId.of(text, ZoneId.SHORT_IDS))),
                    form(
                            Date.class,
                            date -> iso(date.toInstant(), ZoneId.of("UTC")),
                            SqlDates.around(
                                    tree -> Date.from(zoned(string(tree, Date.class)).toInstant()),
                                    false)),
                    text(
                            Calendar.class,
                            time -> iso(time.toInstant(), time.getTimeZone().toZoneId()),
                            ScalarForm::calendar),
                    text(UUID.class, UUID::fromString),
                    text(Ulid.class, Ulid::parse),
                    text(URI.class, URI::create),
                    text(URL.class, text -> URI.create(text).toURL()),
                    text(Path.class, Path::of),
                    text(File.class, File::new),
                    text(Charset.class, Charset::forName),
                    text(Currency.class, ScalarForm::currency).orField("currencyCode"),
                    text(InetAddress.class, InetAddress::getHostAddress, ScalarForm::address)
                            .orField("hostAddress"),
                    text(
                            BitSet.class,
                            bits -> Base64.getEncoder().encodeToString(bits.toByteArray()),
                            text -> BitSet.valueOf(Base64.getDecoder().decode(text))),
                    form(Locale.class, ScalarForm::languageTag, ScalarForm::locale),
                    form(Pattern.class, ScalarForm::expression, ScalarForm::pattern),
                    form(
                            AtomicInteger.class,
                            AtomicInteger::get,
                            tree -> new AtomicInteger((int) Scalars.of(tree, int.class))),
                    form(
                            AtomicLong.class,
                            AtomicLong::get,
                            tree -> new AtomicLong((long) Scalars.of(tree, long.class))));

    static @Nullable ScalarForm of(Class<?> type) {
        if (Scalars.has(type)) {
            return new ScalarForm(type, ScalarForm::primitive, tree -> Scalars.of(tree, type));
        }
        // By name, because the module java.sql may be absent.
        return switch (type.getName()) {
            case "java.sql.Date" ->
                    text(
                            type,
                            day -> day + "Z",
                            text -> create(type, "valueOf", zoned(text).toLocalDate()));
            case "java.sql.Time" ->
                    text(type, text -> create(type, "valueOf", LocalTime.parse(text)));
            case "java.sql.Timestamp" ->
                    text(
                            type,
                            time -> iso(((Date) time).toInstant(), ZoneId.of("UTC")),
                            text -> create(type, "from", zoned(text).toInstant()));
            default ->
                    TABLE.stream()
                            .filter(form -> form.type.isAssignableFrom(type))
                            .findFirst()
                            .orElse(null);
        };
    }

    private static <T> ScalarForm form(
            Class<T> type, Converter.Step<T> write, Converter.Step<Object> read) {
        return new ScalarForm(type, value -> write.apply(type.cast(value)), read);
    }

    private static ScalarForm text(Class<?> type, Converter.Step<String> parse) {
        return text(type, Object::toString, parse);
    }

    private static <T> ScalarForm text(
            Class<T> type, Converter.Step<T> print, Converter.Step<String> parse) {
        return form(type, print, tree -> parse.apply(string(tree, type)));
    }

    /**
     * Also reads the object that JSON-B makes of the type's getters, as stored messages have it.
     */
    private ScalarForm orField(String name) {
        return new ScalarForm(
                type,
                write,
                tree ->
                        read.apply(
                                tree instanceof Map<?, ?> object
                                        ? Objects.requireNonNullElse(object.get(name), tree)
                                        : tree));
    }

    private static String string(@Nullable Object tree, Class<?> type) {
        if (tree instanceof String || tree instanceof Number || tree instanceof Boolean) {
            return tree.toString();
        }
        throw new JsonException("a string is needed for " + type.getName());
    }

    private static Object primitive(Object value) {
        boolean floating = value instanceof Double || value instanceof Float;
        return value instanceof Character
                        || (floating && !Double.isFinite(((Number) value).doubleValue()))
                ? value.toString()
                : value;
    }

    private static Object create(Class<?> type, String factory, Object argument)
            throws ReflectiveOperationException {
        return type.getMethod(factory, argument.getClass()).invoke(null, argument);
    }

    private static String iso(Instant instant, ZoneId zone) {
        return DateTimeFormatter.ISO_DATE_TIME.format(instant.atZone(zone));
    }

    private static ZonedDateTime zoned(String text) {
        if (text.contains("T")) {
            return ZonedDateTime.parse(text);
        }
        TemporalAccessor day = DateTimeFormatter.ISO_DATE.parse(text);
        return LocalDate.from(day)
                .atStartOfDay(
                        Objects.requireNonNullElse(
                                day.query(TemporalQueries.zone()), ZoneOffset.UTC));
    }

    private static Calendar calendar(String text) {
        ZonedDateTime time = zoned(text);
        Calendar calendar = new GregorianCalendar(TimeZone.getTimeZone(time.getZone()));
        calendar.setTimeInMillis(time.toInstant().toEpochMilli());
        return calendar;
    }

    private static Currency currency(String code) {
        try {
            return Currency.getInstance(code);
        } catch (IllegalArgumentException e) {
            throw new JsonException("an ISO 4217 currency code is needed, such as EUR");
        }
    }

    /* Only literals, so that a message never causes a DNS query. Brackets demand an IPv6 literal. */
    @SuppressWarnings("AddressSelection") // a literal has one address
    private static InetAddress address(String text) throws UnknownHostException {
        if (IPV4.matcher(text).matches()) {
            return InetAddress.getByName(text);
        }
        if (text.matches("[0-9a-fA-F]*:[0-9a-fA-F:.]+(%[\\w.-]+)?")) {
            return InetAddress.getByName("[" + text + "]");
        }
        throw new JsonException("a numeric IP address is needed");
    }

    private static String languageTag(Locale locale) {
        // The tag of the common mistake new Locale("en_US") would be "und".
        return locale.getLanguage().matches(".+[_-].+")
                ? locale.getLanguage()
                : locale.toLanguageTag();
    }

    private static Locale locale(Object tree) {
        if (tree instanceof Map<?, ?> getters
                && getters.get("language") instanceof String language) {
            return new Locale.Builder()
                    .setLanguage(language)
                    .setScript((String) getters.get("script"))
                    .setRegion((String) getters.get("country"))
                    .setVariant((String) getters.get("variant"))
                    .build();
        }
        return new Locale.Builder()
                .setLanguageTag(string(tree, Locale.class).replace('_', '-'))
                .build();
    }

    private static Object expression(Pattern pattern) {
        // The flags include those that the expression sets for a part of itself.
        boolean complete =
                pattern.flags() == 0
                        || ((pattern.flags() & (Pattern.LITERAL | Pattern.COMMENTS)) == 0
                                && Pattern.compile(pattern.pattern()).flags() == pattern.flags());
        return complete
                ? pattern.pattern()
                : new TreeMap<>(Map.of("pattern", pattern.pattern(), "flags", pattern.flags()));
    }

    private static Pattern pattern(Object tree) {
        if (tree instanceof Map<?, ?> object && object.get("flags") instanceof Long flags) {
            // Canonical equivalence takes factorial time to compile.
            if ((flags & Pattern.CANON_EQ) != 0) {
                throw new JsonException("the flag CANON_EQ is not supported");
            }
            return Pattern.compile(
                    string(object.get("pattern"), Pattern.class), Math.toIntExact(flags));
        }
        return Pattern.compile(string(tree, Pattern.class));
    }
}
