// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./future-blocks.en.js";
import { ko } from "./future-blocks.ko.js";

export const messages = catalogue(en, ko);
