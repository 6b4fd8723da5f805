package io.mpreg.bench.beans.app;

import java.io.Serializable;
import java.math.BigDecimal;

/** A line of an order. */
public record Item(String article, int quantity, BigDecimal price) implements Serializable {}
