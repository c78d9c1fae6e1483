module.exports = {
  // Copse and nanoid are ES modules, so Babel must transform them like your own code.
  transform: {
    "\\.js$": [
      "babel-jest",
      { presets: [["@babel/preset-env", { targets: { node: "current" } }]] },
    ],
  },
  transformIgnorePatterns: ["/node_modules/(?!.*(copse|nanoid))"],
  // Jest would take the snapshots of `copse dev` for obsolete snapshots of tests.
  modulePathIgnorePatterns: ["/\\.copse/"],
};
