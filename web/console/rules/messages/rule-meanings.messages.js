// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./rule-meanings.en.js";
import { ko } from "./rule-meanings.ko.js";

export const messages = catalogue(en, ko);
