// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./rule-names.en.js";
import { ko } from "./rule-names.ko.js";

export const messages = catalogue(en, ko);
