package io.mpreg.engine.definitions.spi;

/** A definition with its place in a file. */
public record Entry<T>(T value, Place place) {}
