/** The default theme, in the colours of the inspector. */
import theme from "vitepress/theme-without-fonts";
import "./colours.css";
import "./hero.css";
import "./tables.css";

// biome-ignore lint/style/noDefaultExport: the tool asks for one
export default theme;
