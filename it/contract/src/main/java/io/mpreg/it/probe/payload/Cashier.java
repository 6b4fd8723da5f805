package io.mpreg.it.probe.payload;

import io.mpreg.api.codec.MpregCodec;
import io.mpreg.api.rpc.MpregFunction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbDateFormat;
import java.time.YearMonth;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

/** A function whose parameter needs MPREG's mapping and the application's JSON-B settings. */
@ApplicationScoped
public class Cashier {
    public sealed interface Payment {}

    record Cash() implements Payment {}

    record Card(Token token, @JsonbDateFormat("MM/yyyy") YearMonth expires) implements Payment {}

    public record Bill(Currency currency, Locale locale, List<Payment> payments) {
        Bill(Payment... payments) {
            this(Currency.getInstance("EUR"), Locale.GERMANY, List.of(payments));
        }
    }

    public interface Token {
        String text();
    }

    static class TokenAdapter implements JsonbAdapter<Token, String> {
        @Override
        public String adaptToJson(Token token) {
            return token.text();
        }

        @Override
        public Token adaptFromJson(String text) {
            return () -> text;
        }
    }

    @Produces
    @MpregCodec
    JsonbConfig settings() {
        return new JsonbConfig().withAdapters(new TokenAdapter());
    }

    @MpregFunction("cashier.echo")
    public Bill echo(Bill bill) {
        return bill;
    }
}
