package shop;

public record Order(int id, String article, int quantity) {}
